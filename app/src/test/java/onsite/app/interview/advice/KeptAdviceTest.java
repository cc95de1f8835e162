package onsite.app.interview.advice;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import onsite.app.ApiClient;
import onsite.app.RecordedCandidate.MovedClock;
import onsite.app.Server;
import onsite.app.TestContent;
import onsite.app.TestContext;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
@Timeout(180)
class KeptAdviceTest {
    private static final String PROBLEM = "problems/longest-unique-substring";
    private static final String NEW_WORDS = "Reworded.";

    private final MovedClock clock = new MovedClock();

    @TempDir
    private Path home;

    @TempDir
    private Path content;

    @Test
    void aFinishedRoundKeepsItsAdviceWhenTheContentChanges() throws Exception {
        copy(TestContent.FEW, content);
        copy(TestContent.ALL.resolve(PROBLEM), content.resolve(PROBLEM));
        String round;
        try (Server server = start()) {
            round = new PracticeRounds(new ApiClient(server), clock)
                    .withMissedBug()
                    .address();
        }
        String before = advice(round);
        assertThat(before).contains("The interviewer found a failing case", "You passed on a follow-up question");

        Path notes = content.resolve(PROBLEM).resolve("interview.yaml");
        Files.writeString(notes, Files.readString(notes).replaceAll("answer: \"?", "$0" + NEW_WORDS + " "));

        assertThat(advice(round)).isEqualTo(before);

        Jdbi.create("jdbc:sqlite:" + home.resolve("onsite.db"))
                .useHandle(handle -> handle.execute("delete from entries where kind = ?", KeptAdvice.KIND.word()));
        assertThat(advice(round)).as("without the stored advice").contains(NEW_WORDS);
    }

    private Server start() {
        return Server.start(TestContext.of(home, content, System.err, clock), 0);
    }

    private String advice(String round) throws Exception {
        try (Server server = start()) {
            return new PracticeRounds(new ApiClient(server), clock)
                    .page(round)
                    .select("#weakest, [data-habit]")
                    .text();
        }
    }

    /// Follows links, so that no edit reaches the real content.
    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = to.resolve(from.relativize(file));
                Files.createDirectories(target.getParent());
                Files.copy(file, target);
            }
        }
    }
}
