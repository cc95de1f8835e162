package onsite.app.platform.store.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import onsite.app.career.applications.ApplicationEntries;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.HintLog.Help;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.rounds.ImportedRoundValidator;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.store.Draft;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntryKind.Text;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.SessionId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoreException;
import onsite.app.platform.store.SubmissionId;
import onsite.career.application.Application;
import onsite.career.application.ApplicationStage;
import onsite.coach.memory.Rating;
import onsite.exercise.ComplexityClass;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ExportArchiveTest {
    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");
    private static final Slug TWO_SUM = new Slug("two-sum");
    private static final DraftKey JAVA = new DraftKey.OfProblem(TWO_SUM, Language.JAVA);
    private static final int MORE_THAN_A_PAGE = 130;

    @TempDir
    private static Path prepared;

    @TempDir
    private Path directory;

    private Store full;
    private Store empty;

    @BeforeAll
    static void fillOnce() {
        Store.open(prepared.resolve("empty.db")).close();
        try (Store store = Store.open(prepared.resolve("full.db"))) {
            fill(store);
        }
    }

    @BeforeEach
    void open() throws IOException {
        for (String name : List.of("full.db", "empty.db")) {
            Files.copy(prepared.resolve(name), directory.resolve(name));
        }
        full = Store.open(directory.resolve("full.db"));
        empty = Store.open(directory.resolve("empty.db"));
    }

    private static void fill(Store full) {
        var random = new Random(3);
        for (int i = 0; i < MORE_THAN_A_PAGE; i++) {
            SubmissionId id = SubmissionId.next(NOON, random);
            TestScope scope = i % 2 == 0 ? new TestScope.All() : new TestScope.Custom(List.of("[[1],1]"));
            String source = "print('ü " + i + "')";
            Optional<ComplexityClass> stated =
                    i % 4 == 0 ? Optional.of(ComplexityClass.LINEARITHMIC) : Optional.empty();
            Submission submission =
                    Submission.of(TWO_SUM, Language.PYTHON, source).withStatedTime(stated);
            full.submissions().accept(PersonId.LOCAL, id, submission, scope, NOON);
            if (i % 3 != 0) {
                full.submissions().judged(id, Judgements.wrong(), NOON.plusSeconds(i));
            }
        }
        full.journal()
                .drafts()
                .save(
                        JAVA,
                        new Draft.Text("class", Optional.of(ComplexityClass.CUBIC)),
                        Draft.Origin.UNKNOWN,
                        0,
                        List.of(Draft.Text.of("first try")),
                        NOON);
        Journal journal = full.journal();
        new HintLog(journal).record(TWO_SUM, Help.EDITORIAL, 0, NOON);
        var card = ExerciseId.card(new Slug("a-card"));
        new PracticeEntryLog(journal).add(PracticeEntry.rated(card, Rating.HARD, Duration.ofMillis(1_200), NOON));
        var other = ExerciseId.card(new Slug("b-card"));
        new PracticeEntryLog(journal).add(PracticeEntry.rated(other, Rating.EASY, Duration.ZERO, NOON));
        new PracticeEntryLog(journal)
                .takeBack(new PracticeEntryLog(journal).lastCard().orElseThrow(), NOON.plusSeconds(1));
        SubmissionId id = full.submissions().owed().getFirst();
        new PracticeEntryLog(journal).correct(id, Rating.AGAIN, NOON);
        var maze = ExerciseId.own("maze");
        new PracticeEntryLog(journal).add(PracticeEntry.rated(maze, Rating.GOOD, Duration.ofMinutes(25), NOON));
        new PracticeEntryLog(journal)
                .takeBack(new PracticeEntryLog(journal).lastRated(maze).orElseThrow(), NOON);
        journal.entries(ApplicationEntries.WIN).put(id.text(), new Text("I slept well"), NOON);
        journal.entries(ApplicationEntries.WIN).remove(id.text(), NOON.plusSeconds(2));
        Application application = Application.to("A & Co", "SRE");
        new ApplicationStore(journal).add(id, application, Optional.empty(), NOON);
        new ApplicationStore(journal).add(id, application.at(ApplicationStage.SCREEN), Optional.empty(), NOON);
        new ApplicationStore(journal).undo(id, NOON.plusMillis(1), NOON);
        new ApplicationStore(journal).date(id, NOON, LocalDate.of(2026, 11, 3), NOON);
    }

    @AfterEach
    void close() {
        full.close();
        empty.close();
    }

    private static String exported(Store store) throws IOException {
        var out = new ByteArrayOutputStream();
        new ExportArchive(store, store.journal(), ImportedRoundValidator::check).write(out, NOON);
        return out.toString(StandardCharsets.UTF_8);
    }

    private static Map<String, Integer> imported(Store store, String text) throws IOException {
        return new ExportArchive(store, store.journal(), ImportedRoundValidator::check)
                .read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), "backup.json")
                .added();
    }

    @Test
    void nothingIsLostOnTheWayThroughAFile() throws Exception {
        String export = exported(full);
        imported(empty, export);

        // Nobody asked for verdicts on imported submissions.
        assertThat(exported(empty)).isEqualTo(export);
    }

    @Test
    void importingTwiceAddsNothingTheSecondTime() throws Exception {
        String export = exported(full);

        assertThat(imported(empty, export))
                .hasToString("{submissions=130, judgements=86, drafts=1, help=1, card=2, removed=4,"
                        + " correction=1, rated=1, win=1, application=3}");
        assertThat(imported(empty, export)).isEqualTo(Map.of());
    }

    @Test
    void aVerdictThatCameLaterIsAddedToItsSubmission() throws Exception {
        String before = exported(full);
        imported(empty, before);
        SubmissionId waiting = full.submissions().owed().getFirst();
        full.submissions().judged(waiting, Judgements.wrong(), NOON);

        assertThat(imported(empty, exported(full))).isEqualTo(Map.of("judgements", 1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    "onsite-export"       | "something-else"          | isn't an Onsite export
                    "language" : "java"   | "language" : "cobol"      | drafts[1]: 'language' must be one of java, python, go, cpp, javascript, typescript, sql, not "cobol"
                    "kind":"editorial"    | "kind":"bribed"           | entries[0] of kind 'help': 'kind' must be one of asked, hint, editorial, not "bribed"
                    "kind" : "win"        | "kind" : "loss"           | entries[8] of kind 'loss': 'kind' must be one of
                    "stated_time" : "n^3" | "stated_time" : "n!"      | drafts[1]: 'n!' is not a complexity class
                    "source" : "first try" | "source" : ["7"]         | drafts[0]: 'source' must be text or a number
                    "verdict":"WA"        | "verdict":"OK"            | judgements[85]: 'verdict'
                    "scope" : "all"       | "scope" : "some"          | submissions[128]: 'some' is not a set of tests
                    "drafts"              | "flyway_schema_history"   | has no table "flyway_schema_history"
                    "source" : "class"    | "source, at" : "class"    | drafts[1]: the table has no column "source, at"
                    "source" : "class"    | "edit" : 7                | drafts[1]: 'source' is missing
                    "source" : "class"    | "source" : null           | drafts[1]: 'source' is missing
                    "at" : 1795521600000  | "at" : "noon"             | 'at' must be a whole number, not "noon"
                    "at" : 1795521600000  | "at" : -1                 | a time must be between 1970 and 2199
                    "spent":1500000       | "spent":-5                | entries[5] of kind 'done': an exercise takes at most a day
                    "rating":"easy"       | "rating":"superb"         | entries[2] of kind 'done': 'rating' must be one of again, hard, good, easy, not "superb"
                    "rating":"easy"       | "rating":4.5              | entries[2] of kind 'done': 'rating' is missing or has another type
                    "I slept well"        | ["I slept well"]          | entries[7] of kind 'win': 'text' is missing or has another type
                    "company":"A & Co"    | "company":null            | entries[12] of kind 'application': 'company' is missing
                    "2026-11-03"          | "soon"                    | entries[12] of kind 'application': Text 'soon' could not be parsed
                    """)
    void aDamagedFileChangesNothing(String right, String wrong, String sentence) throws Exception {
        String export = exported(full);
        String damaged = replacedLast(export, right, wrong);
        assertThat(damaged).isNotEqualTo(export);

        assertThatThrownBy(() -> imported(empty, damaged))
                .isInstanceOf(StoreException.class)
                .hasMessageStartingWith("backup.json ")
                .hasMessageContaining(sentence);
        assertThat(empty.submissions().owed()).isEmpty();
        assertThat(empty.journal().drafts().find(JAVA)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "9999, 'has version 9999, but this Onsite reads versions up to'",
        "5, no Onsite exports version 5",
        "-1, no Onsite exports version -1",
        "'\"latest\"', no Onsite exports version 0",
    })
    void aVersionThatThisOnsiteDoesNotKnowIsRefused(String version, String sentence) throws Exception {
        String other = exported(full).replaceFirst("\"version\" : \\d+", "\"version\" : " + version);

        assertThatThrownBy(() -> imported(empty, other))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(sentence);
    }

    /// As the first versions of Onsite exported it.
    private static final String FIRST_FORMAT = """
            {"format": "onsite-export", "version": 1, "at": "2026-11-24T12:00:00Z",
             "submissions": [{
               "id": "01kbn2c0e0000000000000000a", "problem": "two-sum", "language": "go",
               "at": "2026-11-24T11:00:00Z", "scope": "custom", "inputs": ["[[1],1]"],
               "files": {"solution.go": "package x"}, "statedTime": "n", "reserved": true}],
             "interview": [],
             "drafts": [{
               "problem": "two-sum", "language": "go", "at": "2026-11-24T11:00:00Z",
               "source": "newest", "earlier": [
                 {"at": "2026-11-24T10:00:00Z", "source": "newer"},
                 {"at": "2026-11-24T09:00:00Z", "source": "oldest", "statedTime": "n^2"}]}],
             "reviews": [{
               "card": "a-card", "rating": 3, "typed": false, "millis": 0,
               "at": "2026-11-24T11:00:00Z"}],
             "horoscopes": ["Avoid recursion on Tuesdays."]}
            """;

    @Test
    void anExportOfTheFirstFormatIsRead() throws Exception {
        assertThat(imported(empty, FIRST_FORMAT)).hasToString("{submissions=1, drafts=1, card=1}");
        assertThat(imported(empty, FIRST_FORMAT)).isEmpty();
        assertThat(empty.journal().drafts().earlier(new DraftKey.OfProblem(TWO_SUM, Language.GO)))
                .extracting(earlier -> earlier.text().source())
                .containsExactly("newer", "oldest");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    "drafts"             | "draughts"         | its list 'drafts' is missing
                    "2026-11-24T11       | "some day          | submissions[0]: 'at' must be a whole number, not "some day
                    "2026-11-24T11       | "-292275054-01-01T11 | entries[0] of kind 'done': a time must be between 1970 and 2199, not -292275
                    "problem"            | "puzzle"           | submissions[0]: 'problem' is missing
                    {"solution.go": "package x"} | []         | submissions[0]: the submission is empty
                    "a-card"             | 7                  | reviews[0]: 'card' must be text, not 7
                    "a-card"             | ["a-card"]         | reviews[0]: 'card' must be text, not ["a-card"]
                    "newest"             | 7                  | drafts[0]: 'source' must be text, not 7
                    "rating": 3          | "rating": 9        | reviews[0]: CHECK constraint failed: rating between 1 and 4
                    """)
    void aDamagedExportOfTheFirstFormatChangesNothing(String right, String wrong, String sentence) {
        String damaged = FIRST_FORMAT.replace(right, wrong);
        assertThat(damaged).isNotEqualTo(FIRST_FORMAT);

        assertThatThrownBy(() -> imported(empty, damaged))
                .isInstanceOf(StoreException.class)
                .hasMessageStartingWith("backup.json is damaged")
                .hasMessageContaining(sentence);
        assertThat(empty.journal().drafts().find(new DraftKey.OfProblem(TWO_SUM, Language.GO)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {256 * 1024 + 1, 30_000_000})
    void anImportRefusesADraftThatNoPageSaves(int length) throws Exception {
        String export = exported(full);

        assertThatThrownBy(() -> imported(empty, export.replace("\"class\"", '"' + "x".repeat(length) + '"')))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("Nothing was imported")
                .message()
                .hasSizeLessThan(200);
        String longest = "x".repeat(256 * 1024);
        imported(empty, export.replace("\"class\"", '"' + longest + '"'));
        assertThat(empty.journal().drafts().find(JAVA).orElseThrow().text().source())
                .isEqualTo(longest);
    }

    @ParameterizedTest
    @ValueSource(strings = {"two-sum", "a-card", "own:maze", "all", "\"id\"", "entries", "1200"})
    void aRefusalQuotesNothingThatNobodyCanRead(String replaced) throws Exception {
        String odd = "\\u001b[2J\\u202e\\u200f" + "x".repeat(10_000);

        assertThatThrownBy(() -> imported(
                        empty, exported(full).replace(replaced, replaced.startsWith("\"") ? '"' + odd + '"' : odd)))
                .isInstanceOf(StoreException.class)
                .message()
                .hasSizeLessThan(300)
                .doesNotContainPattern("[\\p{Cc}\\p{Cf}]");
    }

    @Test
    void othersCanWriteWhileAnImportIsChecked() throws Exception {
        SessionId session = SessionId.next(new Random(3));
        new MockEventLog(full.journal()).append(session, RoundPlan.single(TWO_SUM, 45), NOON);
        String export = exported(full);
        var editor = new DraftKey.OfProblem(TWO_SUM, Language.GO);
        try (Store other = Store.open(directory.resolve("empty.db"), Duration.ZERO)) {
            new ExportArchive(empty, empty.journal(), (_, _, _) -> {
                        other.journal()
                                .drafts()
                                .save(editor, Draft.Text.of("meanwhile"), Draft.Origin.UNKNOWN, 0, List.of(), NOON);
                        return Optional.empty();
                    })
                    .read(new ByteArrayInputStream(export.getBytes(StandardCharsets.UTF_8)), "backup.json");
        }
        assertThat(empty.journal().drafts().find(editor)).isPresent();
        assertThat(new MockEventLog(empty.journal()).of(session)).hasSize(1);
    }

    private static String replacedLast(String text, String right, String wrong) {
        int at = text.lastIndexOf(right);
        return text.substring(0, at) + wrong + text.substring(at + right.length());
    }

    @Test
    void aFileThatBreaksOffChangesNothing() throws Exception {
        String export = exported(full);

        assertThatThrownBy(() -> imported(empty, export.substring(0, export.length() / 2)))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("Nothing was imported");
        assertThatThrownBy(() -> imported(empty, ""))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("isn't an Onsite export");
        assertThat(empty.submissions().owed()).isEmpty();
    }

    private void submitAndRate(SubmissionId id) {
        Submission submission = Submission.of(TWO_SUM, Language.GO, "late");
        full.submissions().accept(PersonId.LOCAL, id, submission, new TestScope.All(), NOON);
        new PracticeEntryLog(full.journal()).correct(id, Rating.GOOD, NOON);
    }

    @Test
    void anExportShowsOneMoment() throws Exception {
        SubmissionId late = SubmissionId.next(NOON, new Random(9));
        var export = new ByteArrayOutputStream() {
            @Override
            public synchronized void write(byte[] bytes, int offset, int length) {
                if (count == 0) { // while the entries are being read
                    CompletableFuture.runAsync(() -> submitAndRate(late)).join();
                }
                super.write(bytes, offset, length);
            }
        };
        new ExportArchive(full, full.journal(), ImportedRoundValidator::check).write(export, NOON);

        String text = export.toString(StandardCharsets.UTF_8);
        assertThat(text).contains("\"correction\"").doesNotContain(late.text());
        assertThat(imported(empty, text)).containsEntry("submissions", MORE_THAN_A_PAGE);
        assertThat(full.submissions().find(late)).isPresent();
    }
}
