package onsite.app.platform.store.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import onsite.app.career.applications.ApplicationEntries;
import onsite.app.platform.cards.CustomCard;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.rounds.MockEvent;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.store.Databases;
import onsite.app.platform.store.JournalEntryKind.Text;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import onsite.exercise.Slug;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
@ParameterizedClass
@MethodSource("onsite.app.platform.store.Databases#chosen")
class MergeUndoTest {
    private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");
    private static final String ID = "01kbn2c0e0000000000000000a";
    private static final String SUBMITTED = """
            {"format": "onsite-export", "version": 1, "interview": [], "drafts": [], "reviews": [], "reviewsUndone": [],
             "submissions": [{"id": "%s", "problem": "two-sum", "language": "go",
              "at": "2026-11-24T11:00:00Z", "scope": "all", "files": {"solution.go": "package x"}}]}
            """.formatted(ID);

    private final Store here;
    private final Store there;

    MergeUndoTest(Databases database, @TempDir Path folder) {
        here = database.open(folder, "here");
        there = Store.open(folder.resolve("there.db"));
    }

    @AfterEach
    void close() {
        here.close();
        there.close();
    }

    private static ExportArchive archive(Store store) {
        return new ExportArchive(store, store.journal(), (_, _, _) -> Optional.empty());
    }

    private static String export(Store store) throws IOException {
        var out = new ByteArrayOutputStream();
        archive(store).write(out, NOW);
        return out.toString(StandardCharsets.UTF_8);
    }

    /// Also checks that the preview was right.
    private static void add(Store store, String json) throws IOException {
        var in = new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8));
        var _ = archive(store).open(in, "a.json", Optional.empty(), export -> {
            ImportResult promised = export.preview(_ -> false).result();
            return assertThat(export.add(_ -> false, "a.json", NOW)).isEqualTo(promised);
        });
    }

    private String undo() {
        ImportLog imports = here.journal().imports();
        return imports.undo(imports.current().getFirst(), NOW);
    }

    private static void write(Store store, String id, String question, int second) {
        store.journal()
                .entries(CustomCard.KIND)
                .put(id, new CustomCard(question, "So."), Instant.ofEpochSecond(second));
    }

    private static List<String> questions(Store store) {
        return store.journal().entries(CustomCard.KIND).current().stream()
                .map(card -> card.body().question())
                .sorted()
                .toList();
    }

    @Test
    void anUndoBringsBackWhatWasHereAndLeavesNoTraceInAnExport() throws IOException {
        List.of("a", "b", "c").forEach(id -> write(here, id, id, 1));
        String before = export(here);
        add(there, before);
        add(there, SUBMITTED);
        write(there, "b", "edited", 2);
        write(there, "d", "new", 2);
        there.journal().entries(CustomCard.KIND).remove("c", NOW);
        there.journal().entries(ApplicationEntries.SIGNATURE).put(new Text("Bye"), NOW);

        for (int round = 0; round < 2; round++) {
            add(here, export(there));
            assertThat(questions(here)).containsExactly("a", "edited", "new");
            assertThat(here.journal().history().standings()).hasSize(1);

            assertThat(undo()).doesNotContain("Kept");
            assertThat(questions(here)).containsExactly("a", "b", "c");
            assertThat(here.journal().history().standings()).isEmpty();
            assertThat(here.journal().entries(ApplicationEntries.SIGNATURE).only())
                    .isEmpty();
            assertThat(export(here)).isEqualTo(before);
        }
    }

    @Test
    void anUndoKeepsLaterWorkAndEarlierSubmissions() throws IOException {
        add(here, SUBMITTED);
        add(there, SUBMITTED);
        List.of("a", "b", "c").forEach(id -> write(there, id, id, 1));
        add(here, export(there));
        write(here, "a", "a, edited", 2);
        var review = PracticeEntry.rated(ExerciseId.card(new Slug("b")), Rating.GOOD, Duration.ZERO, NOW);
        new PracticeEntryLog(here.journal()).add(review);

        assertThat(undo()).contains("Kept");
        assertThat(questions(here)).containsExactly("a, edited", "b");
        assertThat(new PracticeEntryLog(here.journal()).lastCard()).contains(review);
        assertThat(here.journal().history().standings()).hasSize(1);
    }

    @Test
    void aRoundKeepsItsSubmissions() throws IOException {
        add(there, SUBMITTED);
        new MockEventLog(there.journal())
                .append(SessionId.next(new Random(1)), new MockEvent.Submitted(0, SubmissionId.of(ID)), NOW);
        add(here, export(there));

        assertThat(undo()).contains(ImportLog.STAYS_AFTER_UNDO);
        assertThat(here.journal().history().standings()).hasSize(1);
    }

    @Test
    void anOlderExportCanFollowAnUndo() throws IOException {
        write(there, "a", "old", 1);
        String older = export(there);
        write(there, "a", "new", 2);
        add(here, export(there));
        var _ = undo();

        add(here, older);
        assertThat(questions(here)).containsExactly("old");
    }
}
