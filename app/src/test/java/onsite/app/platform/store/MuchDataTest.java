package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import onsite.app.career.applications.ApplicationEntries;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.practice.JudgedSubmissionQueries;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.store.export.ExportArchive;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the store keeps instead of reading it again, and how it writes a large import.
class MuchDataTest {
    private static final Instant NOON = FullJournal.NOON;

    @TempDir
    private static Path prepared;

    @TempDir
    private Path folder;

    private final Random random = new Random(1);
    private Store store;

    @BeforeAll
    static void prepare() {
        Store.open(prepared.resolve("empty.db")).close();
    }

    private Store open(String name) throws IOException {
        return Store.open(Files.copy(prepared.resolve("empty.db"), folder.resolve(name)));
    }

    @BeforeEach
    void open() throws IOException {
        store = open("onsite.db");
    }

    @AfterEach
    void close() {
        store.close();
    }

    private static JournalEntries<JournalEntryKind.Text> wins(Store store) {
        return store.journal().entries(ApplicationEntries.WIN);
    }

    private SubmissionId submit(Store to, String problem, String code) {
        SubmissionId id = SubmissionId.next(NOON, random);
        var submission = Submission.of(new Slug(problem), Language.JAVA, code);
        to.submissions().accept(PersonId.LOCAL, id, submission, new TestScope.All(), NOON);
        return id;
    }

    @Test
    void entriesAreReadAgainOnlyWhenOneOfTheirKindIsAddedByAnyProgram() {
        wins(store).put("a", new JournalEntryKind.Text("a"), NOON);
        List<JournalEntry<JournalEntryKind.Text>> first = wins(store).current();
        long queries = store.queries();

        assertThat(wins(store).current()).isSameAs(first);
        assertThat(store.queries()).isEqualTo(queries);
        submit(store, "two-sum", "class");
        assertThat(wins(store).current()).isSameAs(first);
        try (Store other = Store.open(folder.resolve("onsite.db"))) {
            wins(other).put("b", new JournalEntryKind.Text("b"), NOON);
        }
        assertThat(wins(store).current()).hasSize(2);
    }

    @Test
    void whatWasRolledBackIsNotKept() {
        assertThatThrownBy(() -> store.inTransaction(GroupScope.EVERYTHING, () -> {
                    wins(store).put("lost", new JournalEntryKind.Text("a"), NOON);
                    assertThat(wins(store).current()).hasSize(1);
                    throw new IllegalStateException("roll back");
                }))
                .hasMessage("roll back");
        wins(store).put("kept", new JournalEntryKind.Text("b"), NOON);

        assertThat(wins(store).current()).extracting(JournalEntry::id).containsExactly("kept");
    }

    @Test
    void theSearchForUnratedSubmissionsSkipsRatedOnesButNeverOneThatIsJudgedLate() {
        JudgedSubmissionQueries practice = new JudgedSubmissionQueries(store.journal());
        rate(submit(store, "first", "class"));
        SubmissionId late = submit(store, "late", "class");
        rate(submit(store, "third", "class"));
        assertThat(practice.unrated(0)).isEqualTo(new JudgedSubmissionQueries.Unrated(List.of(), 1));

        store.submissions().judged(late, Judgements.wrong(), NOON);

        assertThat(practice.unrated(1).exercises()).containsExactly(ExerciseId.of("late"));
        rate(late);
        assertThat(practice.unrated(1)).isEqualTo(new JudgedSubmissionQueries.Unrated(List.of(), 3));
    }

    private void rate(SubmissionId id) {
        store.submissions().judged(id, Judgements.wrong(), NOON);
        var exercise = ExerciseId.of("any");
        new PracticeEntryLog(store.journal())
                .add(new PracticeEntry(id.text(), exercise, Optional.empty(), "WA", Duration.ZERO, NOON));
    }

    @Test
    void aLargeImportThatFailsNearItsEndAddsNothing() throws IOException {
        int count = 30;
        var export = new ByteArrayOutputStream();
        try (Store full = open("full.db")) {
            String code = "x".repeat(200_000);
            full.inTransaction(PersonId.LOCAL, () -> IntStream.range(0, count).forEach(_ -> submit(full, "a", code)));
            wins(full).put("a", new JournalEntryKind.Text("a"), NOON);
            new ExportArchive(full, full.journal(), (_, _, _) -> Optional.empty()).write(export, NOON);
        }
        var archive = new ExportArchive(store, store.journal(), (_, _, _) -> Optional.empty());
        store.write(
                GroupScope.EVERYTHING,
                handle -> handle.execute("create trigger crash before insert on submissions"
                        + " when (select count(*) from submissions) = 25"
                        + " begin select raise(abort, 'crash'); end"));

        assertThatThrownBy(() -> archive.read(new ByteArrayInputStream(export.toByteArray()), "f"))
                .hasMessageContaining("crash");
        assertThat(store.isEmpty()).isTrue();
        store.write(GroupScope.EVERYTHING, handle -> handle.execute("drop trigger crash"));

        assertThat(archive.read(new ByteArrayInputStream(export.toByteArray()), "f")
                        .added())
                .isEqualTo(Map.of("submissions", count, "win", 1));
    }
}
