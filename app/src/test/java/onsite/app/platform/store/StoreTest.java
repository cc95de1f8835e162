package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import onsite.app.career.applications.ApplicationEntries;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.problemlists.ProblemQuery.State;
import onsite.app.platform.problemlists.SubmissionProgress;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.HintLog.Help;
import onsite.app.platform.store.JournalEntryKind.Text;
import onsite.exercise.ComplexityClass;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.migrations.Exercises;
import onsite.migrations.Migrations;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoreTest {
    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00.123Z");
    private static final Slug TWO_SUM = new Slug("two-sum");

    @TempDir
    private Path directory;

    private final Random random = new Random(7);
    private Store store;

    @BeforeEach
    void open() {
        store = Store.open(directory.resolve("onsite.db"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void theNewestMigrationIsKnownByItsVersion() {
        var source = new org.sqlite.SQLiteDataSource();
        source.setUrl("jdbc:sqlite:" + directory.resolve("onsite.db"));

        assertThat(new Migrations(Exercises.NONE)
                        .sqlite(source, "latest")
                        .info()
                        .current()
                        .getVersion()
                        .getVersion())
                .isEqualTo(Migrations.NEWEST);
        assertThat(new Migrations(Exercises.NONE)
                        .sqlite(source, "latest")
                        .info()
                        .pending())
                .isEmpty();
    }

    @Test
    void aDatabaseOfANewerVersionIsLeftAsItIs() throws Exception {
        Path file = directory.resolve("onsite.db");
        store.close();
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = connection.createStatement()) {
            statement.execute("update flyway_schema_history set version = '9999'");
        }
        byte[] before = Files.readAllBytes(file);

        assertThatThrownBy(() -> Store.open(file))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("comes from a newer version");
        assertThat(file).hasBinaryContent(before);
    }

    @Test
    void whoeverCannotWriteLearnsThatAnotherProgramDoes() throws Exception {
        Path file = directory.resolve("onsite.db");
        try (Store impatient = Store.open(file, Duration.ZERO);
                var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                var other = connection.createStatement()) {
            other.execute("begin immediate");

            assertThatThrownBy(() ->
                            impatient.journal().entries(ApplicationEntries.WIN).put("a", new Text("Slept"), NOON))
                    .isInstanceOf(StoreBusyException.class)
                    .hasMessageContaining("another Onsite is writing");
            other.execute("rollback");
        }
    }

    private SubmissionId accepted(Slug problem, TestScope scope) {
        SubmissionId id = SubmissionId.next(NOON, random);
        store.submissions()
                .accept(PersonId.LOCAL, id, Submission.of(problem, Language.JAVA, "class Solution {}"), scope, NOON);
        return id;
    }

    private void reopen() {
        store.close();
        open();
    }

    @Test
    void aSubmissionIsThereAfterReopening() {
        SubmissionId id = accepted(TWO_SUM, new TestScope.Custom(List.of("[[1,2],3]")));
        reopen();

        StoredSubmission stored = store.submissions().find(id).orElseThrow();
        assertThat(stored.submission().files()).isEqualTo(Map.of("Solution.java", "class Solution {}"));
        assertThat(stored.scope()).isEqualTo(new TestScope.Custom(List.of("[[1,2],3]")));
        assertThat(stored.at()).isEqualTo(NOON);
        assertThat(stored.judged()).isEmpty();
    }

    @Test
    void whatTheCandidateStatedIsKept() {
        SubmissionId id = SubmissionId.next(NOON, random);
        Submission submission = Submission.of(TWO_SUM, Language.JAVA, "class Solution {}")
                .withStatedTime(Optional.of(ComplexityClass.LINEARITHMIC));
        store.submissions().accept(PersonId.LOCAL, id, submission, new TestScope.All(), NOON);
        var editor = new DraftKey.OfProblem(TWO_SUM, Language.JAVA);
        var text = new Draft.Text("class", Optional.of(ComplexityClass.QUADRATIC));
        store.journal().drafts().save(editor, text, Draft.Origin.UNKNOWN, 0, List.of(), NOON);
        reopen();

        assertThat(store.submissions().find(id).map(StoredSubmission::submission))
                .contains(submission);
        assertThat(store.journal().drafts().find(editor).map(Draft::text)).contains(text);
    }

    @Test
    void aDatabaseOfTheFirstVersionIsTakenOver() throws Exception {
        Path file = directory.resolve("first.db");
        Flyway.configure()
                .dataSource("jdbc:sqlite:" + file, null, null)
                .locations("classpath:db/onsite")
                .placeholders(Map.of("idcol", "integer primary key autoincrement"))
                .target("1")
                .load()
                .migrate();
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                var insert = connection.createStatement()) {
            insert.executeUpdate("insert into submissions (id, problem, language, files, scope, at) values"
                    + " ('0123456789abcdefghjkmnpqrs', 'two-sum', 'java',"
                    + " '{\"Solution.java\":\"class\"}', 'all', 1)");
        }

        try (Store taken = Store.open(file)) {
            Submission submission = taken.submissions()
                    .find(taken.submissions().owed().getFirst())
                    .orElseThrow()
                    .submission();
            assertThat(submission.files()).isEqualTo(Map.of("Solution.java", "class"));
            assertThat(submission.statedTime()).isEmpty();
        }
    }

    @Test
    void aJudgementIsKeptWhole() {
        SubmissionId id = accepted(TWO_SUM, new TestScope.All());
        store.submissions().judged(id, Judgements.wrong(), NOON.plusSeconds(1));
        reopen();

        assertThat(store.submissions().find(id).flatMap(StoredSubmission::judgement))
                .contains(Judgements.wrong());
    }

    @Test
    void theFirstJudgementStands() {
        SubmissionId id = accepted(TWO_SUM, new TestScope.All());
        store.submissions().judged(id, Judgements.accepted(), NOON);
        store.submissions().judged(id, Judgements.wrong(), NOON);

        assertThat(store.submissions().find(id).flatMap(StoredSubmission::judgement))
                .contains(Judgements.accepted());
    }

    @Test
    void onlySubmissionsThatCountAreLeftToJudge() {
        SubmissionId waiting = accepted(TWO_SUM, new TestScope.All());
        SubmissionId done = accepted(TWO_SUM, new TestScope.All());
        accepted(TWO_SUM, new TestScope.Samples());
        store.submissions().judged(done, Judgements.accepted(), NOON);

        assertThat(store.submissions().owed()).containsExactly(waiting);
    }

    private State state(Slug problem) {
        return SubmissionProgress.of(store.journal().history().standings()).state(problem);
    }

    @Test
    void theStateOfAProblemFollowsFromTheLog() {
        Slug other = new Slug("single-number");
        assertThat(state(TWO_SUM)).isEqualTo(State.NEW);

        SubmissionId first = accepted(TWO_SUM, new TestScope.All());
        SubmissionId run = accepted(other, new TestScope.Samples());
        store.submissions().judged(run, Judgements.accepted(), NOON);
        assertThat(state(TWO_SUM)).isEqualTo(State.TRIED);
        assertThat(state(other)).isEqualTo(State.NEW);

        store.submissions().judged(first, Judgements.accepted(), NOON);
        assertThat(state(TWO_SUM)).isEqualTo(State.SOLVED);
    }

    @Test
    void askingTwiceCountsOnce() {
        new HintLog(store.journal()).record(TWO_SUM, Help.ASKED, 2, NOON);
        new HintLog(store.journal()).record(TWO_SUM, Help.ASKED, 2, NOON.plusSeconds(1));
        new HintLog(store.journal()).record(TWO_SUM, Help.HINT, 0, NOON);

        HintLog.Revealed revealed = new HintLog(store.journal()).of(TWO_SUM);
        assertThat(revealed.asked()).containsExactly(2);
        assertThat(revealed.hints()).containsExactly(0);
        assertThat(revealed.editorial()).isFalse();
    }

    @Test
    void manyWritersOnVirtualThreadsAllGetThrough() throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<Integer>> writers = IntStream.range(0, 200)
                    .<Callable<Integer>>mapToObj(i -> () -> {
                        accepted(TWO_SUM, new TestScope.All());
                        return i;
                    })
                    .toList();
            for (var written : threads.invokeAll(writers)) {
                written.get();
            }
        }
        assertThat(store.submissions().owed()).hasSize(200);
    }

    @Test
    void aSecondProgramOnTheSameFileReadsAndWrites() {
        try (Store second = Store.open(directory.resolve("onsite.db"))) {
            SubmissionId id = accepted(TWO_SUM, new TestScope.All());
            second.submissions().judged(id, Judgements.accepted(), NOON);
        }
        assertThat(state(TWO_SUM)).isEqualTo(State.SOLVED);
    }

    @Test
    void aFileThatIsNoDatabaseIsRefusedAndLeftAsItIs() throws Exception {
        Path file = directory.resolve("notes.txt");
        Files.writeString(file, "these are notes, and more than a page of them\n".repeat(200));

        assertThatThrownBy(() -> Store.open(file))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("notes.txt can't be used");
        assertThat(Files.readString(file)).startsWith("these are notes");
    }

    @Test
    void aHomeThatIsAFileIsRefusedInOneSentence() throws Exception {
        Path file = Files.writeString(directory.resolve("taken"), "");

        assertThatThrownBy(() -> DataFolder.open(Map.of("ONSITE_HOME", file.toString()), directory))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("taken can't be read and written")
                .hasMessageContaining("ONSITE_HOME");
    }

    @Test
    void homeIsAFolderOfTheUserUnlessNamed() {
        assertThat(DataFolder.open(Map.of(), directory).directory()).isEqualTo(directory.resolve(".onsite"));
        assertThat(DataFolder.open(
                        Map.of("ONSITE_HOME", directory.resolve("a/b").toString()), directory))
                .isEqualTo(new DataFolder(directory.resolve("a/b")));
    }
}
