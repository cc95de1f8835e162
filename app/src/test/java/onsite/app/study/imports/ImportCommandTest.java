package onsite.app.study.imports;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import java.util.TreeSet;
import onsite.app.Ran;
import onsite.app.platform.answers.StoryEntries;
import onsite.app.platform.store.Store;
import onsite.career.story.Story;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportCommandTest {
    private static final String REVIEW = """
            {"card": "%s", "rating": 3, "typed": false, "millis": 0, "at": "2026-11-24T11:00:00Z"}\
            """;
    private static final String SUBMISSION = """
            {"id": "01kbn2c0e0000000000000000a", "problem": "two-sum", "language": "go",
             "at": "2026-11-24T11:00:00Z", "scope": "all", "files": {"solution.go": "package x"}}\
            """;
    private static final String DRAFT = """
            {"problem": "two-sum", "language": "go", "at": "2026-11-24T11:00:00Z", "source": "x"}\
            """;
    private static final String UNDONE = """
            {"card": "a-card", "reviewedAt": "2026-11-24T11:00:00Z", "at": "2026-11-24T11:00:01Z"}\
            """;

    @TempDir
    private Path directory;

    private String imported(String submissions, String drafts, String reviews, String undone) throws Exception {
        Path file = directory.resolve("mine.json");
        Files.writeString(file, """
                {"format": "onsite-export", "version": 1, "interview": [],
                 "submissions": [%s], "drafts": [%s], "reviews": [%s], "reviewsUndone": [%s]}
                """.formatted(submissions, drafts, reviews, undone));
        return run(directory, "import", file.toString());
    }

    private String run(Path home, String... arguments) throws Exception {
        Ran ran = Ran.of(
                Map.of("ONSITE_HOME", home.toString()), directory, directory, Clock.systemUTC(), port -> 0, arguments);
        assertThat(ran.exit()).as(ran.err()).isZero();
        return ran.out().strip();
    }

    @Test
    void storiesAreNotLeftOut() throws Exception {
        Path old = Files.createDirectory(directory.resolve("old"));
        try (Store store = Store.open(old.resolve("onsite.db"))) {
            store.journal()
                    .entries(StoryEntries.KIND)
                    .put("prices", new Story("Prices", Map.of(), "", new TreeSet<>()), Instant.EPOCH);
        }
        String file = directory.resolve("stories.json").toString();
        run(old, "export", file);

        assertThat(run(directory, "import", file)).isEqualTo("Added 1 story edit.");
    }

    @Test
    void anImportSaysWhatCameIn() throws Exception {
        String first = REVIEW.formatted("a-card");
        String both = first + "," + REVIEW.formatted("b-card");

        assertThat(imported("", "", first, "")).isEqualTo("Added 1 card review.");
        assertThat(imported("", DRAFT, both, "")).isEqualTo("Added 1 card review and 1 draft.");
        assertThat(imported("", "", both, UNDONE)).isEqualTo("Updated what was already here.");
        String all = both + "," + REVIEW.formatted("c-card") + "," + REVIEW.formatted("d-card");
        assertThat(imported(SUBMISSION, DRAFT.replace("go", "java"), all, UNDONE))
                .isEqualTo("Added 1 submission, 2 card reviews and 1 draft.");
        assertThat(imported(SUBMISSION, DRAFT, all, UNDONE)).isEqualTo("Everything in this export is already here.");
    }
}
