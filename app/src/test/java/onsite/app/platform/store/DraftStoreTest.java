package onsite.app.platform.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import onsite.app.platform.rounds.ImportedRoundValidator;
import onsite.app.platform.store.Draft.Origin;
import onsite.app.platform.store.Draft.Saved;
import onsite.app.platform.store.Draft.Text;
import onsite.app.platform.store.export.ExportArchive;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DraftStoreTest {
    private static final Instant NOON = Instant.parse("2026-11-24T12:00:00Z");
    private static final Duration TEN_YEARS = Duration.ofDays(3650);
    private static final DraftKey EDITOR = new DraftKey.OfProblem(new Slug("two-sum"), Language.PYTHON);

    @TempDir
    private Path directory;

    private Store store;

    @BeforeEach
    void open() {
        store = Store.open(directory.resolve("onsite.db"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private Saved type(String source, String writer, long edit, long base, Instant at) {
        return store.journal().drafts().save(EDITOR, Text.of(source), new Origin(writer, edit), base, List.of(), at);
    }

    private static String text(Store store) {
        return store.journal().drafts().find(EDITOR).orElseThrow().text().source();
    }

    private static List<String> earlier(Store store) {
        return store.journal().drafts().earlier(EDITOR).stream()
                .map(e -> e.text().source())
                .toList();
    }

    @Test
    void anOldExportDoesNotReopenAClosedDraft() {
        var form = DraftKey.OfText.form("list.new");
        DraftStore drafts = store.journal().drafts();
        try (Store old = Store.open(directory.resolve("old.db"))) {
            old.journal().drafts().overwrite(form, "Two Sum", NOON);
            assertThat(drafts.copy(old.journal().drafts())).isOne();
            drafts.close(form, _ -> true, NOON.plusSeconds(1));

            assertThat(drafts.countNew(old.journal().drafts())).isZero();
            assertThat(drafts.copy(old.journal().drafts())).isZero();
        }
        assertThat(drafts.find(form).orElseThrow().text().source()).isEmpty();
        assertThat(drafts.earlier(form)).isEmpty();
    }

    @Test
    void whatIsTypedLastWinsWhateverTheClockSays() {
        long version = type("from the future", "a", 1, 0, NOON.plus(TEN_YEARS)).version();
        Saved saved = type("from now", "a", 2, version, NOON);

        assertThat(text(store)).isEqualTo("from now");
        assertThat(saved.version()).isGreaterThan(version);
        assertThat(saved.unseen()).isEmpty();
    }

    @Test
    void anotherWritersTextIsReportedAndKeptWhenItIsReplacedUnseen() {
        long version = type("start", "a", 1, 0, NOON).version();
        type("start, by a", "a", 2, version, NOON);
        Saved saved = type("start, by b", "b", 1, version, NOON);

        assertThat(text(store)).isEqualTo("start, by b");
        assertThat(saved.unseen().map(unseen -> unseen.text().source())).contains("start, by a");
        assertThat(earlier(store)).containsExactly("start, by a");
    }

    @Test
    void aSaveThatWasOvertakenByALaterOneChangesNothing() {
        long version = type("wor", "a", 1, 0, NOON).version();
        long last = type("words", "a", 3, version, NOON).version();
        Saved late = type("word", "a", 2, version, NOON);

        assertThat(text(store)).isEqualTo("words");
        assertThat(late).isEqualTo(new Saved(last, Optional.empty()));
    }

    @Test
    void aLateSaveDoesNotReplaceATextThatWasRestoredAfterIt() {
        long version = type("word", "a", 1, 0, NOON).version();
        type("word", "a", 3, version, NOON);
        type("words", "a", 2, version, NOON);

        assertThat(text(store)).isEqualTo("word");
    }

    @Test
    void aVersionIsKeptForAPauseAndForARemovedBlockButNotForEachEdit() {
        String code = "print('a line of code that took a while')\n".repeat(4);
        long version = type("p", "a", 1, 0, NOON).version();
        version = type("pr", "a", 2, version, NOON.plusSeconds(1)).version();
        version = type(code, "a", 3, version, NOON.plusSeconds(2)).version();
        assertThat(earlier(store)).isEmpty();

        version = type(code + "x", "a", 4, version, NOON.plusSeconds(600)).version();
        assertThat(earlier(store)).containsExactly(code);

        type("y", "a", 5, version, NOON.plusSeconds(601));
        assertThat(earlier(store)).containsExactly(code + "x", code);
    }

    @Test
    void theLastTwentyVersionsAreKeptEachOnce() {
        for (int i = 0; i < 30; i++) {
            store.journal()
                    .drafts()
                    .save(
                            EDITOR,
                            Text.of("now " + i),
                            new Origin("a", i + 1),
                            store.journal()
                                    .drafts()
                                    .find(EDITOR)
                                    .map(Draft::version)
                                    .orElse(0L),
                            List.of(Text.of("submitted " + i), Text.of("submitted again")),
                            NOON);
        }

        assertThat(earlier(store))
                .hasSize(DraftStore.EARLIER_MAX)
                .doesNotHaveDuplicates()
                .startsWith("submitted again", "submitted 29", "submitted 28")
                .endsWith("submitted 11");
    }

    @Test
    void whatWasTypedLastInARoundComesFirst() {
        SessionId round = SessionId.next(new Random(1));
        Instant at = NOON;
        for (Language language : List.of(Language.JAVA, Language.GO, Language.PYTHON)) {
            at = at.minusSeconds(60);
            store.journal()
                    .drafts()
                    .save(new DraftKey.OfRound(round, 0, language), Text.of("x"), Origin.UNKNOWN, 0, List.of(), at);
        }

        assertThat(store.journal().drafts().of(round))
                .extracting(Draft::language)
                .containsExactly(Language.PYTHON, Language.GO, Language.JAVA);
    }

    private static String exported(Store store) throws IOException {
        var out = new ByteArrayOutputStream();
        new ExportArchive(store, store.journal(), ImportedRoundValidator::check).write(out, NOON);
        return out.toString(StandardCharsets.UTF_8);
    }

    private Map<String, Integer> imported(String export) throws IOException {
        var in = new ByteArrayInputStream(export.getBytes(StandardCharsets.UTF_8));
        return new ExportArchive(store, store.journal(), ImportedRoundValidator::check)
                .read(in, "backup.json")
                .added();
    }

    @Test
    void anImportedDraftFromTheFutureDoesNotReplaceWhatIsHereButCanBeRestored() throws Exception {
        try (Store other = Store.open(directory.resolve("other.db"))) {
            other.journal()
                    .drafts()
                    .save(EDITOR, Text.of("imported"), Origin.UNKNOWN, 0, List.of(), NOON.plus(TEN_YEARS));
            type("typed here", "a", 1, 0, NOON);

            assertThat(imported(exported(other))).isEqualTo(Map.of("drafts", 1));
            assertThat(imported(exported(other))).isEmpty();
        }
        assertThat(text(store)).isEqualTo("typed here");
        assertThat(earlier(store)).containsExactly("imported");
    }

    @Test
    void anImportGoesOnWhereTheOtherMachineWentOn() throws Exception {
        type("begun here", "a", 1, 0, NOON);
        String before = exported(store);
        try (Store other = Store.open(directory.resolve("other.db"))) {
            new ExportArchive(other, other.journal(), ImportedRoundValidator::check)
                    .read(new ByteArrayInputStream(before.getBytes(StandardCharsets.UTF_8)), "before.json");
            long version = other.journal().drafts().find(EDITOR).orElseThrow().version();
            other.journal()
                    .drafts()
                    .save(
                            EDITOR,
                            Text.of("begun here, finished there"),
                            new Origin("b", 1),
                            version,
                            List.of(),
                            NOON.plusSeconds(600));

            imported(exported(other));
        }
        assertThat(text(store)).isEqualTo("begun here, finished there");
        assertThat(earlier(store)).containsExactly("begun here");
    }

    @Test
    void anOlderExportDoesNotReplaceATextThatWasRestoredAfterIt() throws Exception {
        long version = type("first", "a", 1, 0, NOON).version();
        type("second", "a", 2, version, NOON.plusSeconds(600));
        String older = exported(store);
        type("first", "a", 3, version, NOON.plusSeconds(601));

        imported(older);

        assertThat(text(store)).isEqualTo("first");
        assertThat(earlier(store)).contains("second");
        assertThat(imported(older)).isEmpty();
    }

    @Test
    void aTextThatOnlyWentToTheOtherMachineAndBackStays() throws Exception {
        try (Store other = Store.open(directory.resolve("other.db"))) {
            Text old = Text.of("typed there last week");
            other.journal().drafts().save(EDITOR, old, Origin.UNKNOWN, 0, List.of(), NOON.minusSeconds(600_000));
            type("typed here today", "a", 1, 0, NOON);
            var export = new ByteArrayInputStream(exported(store).getBytes(StandardCharsets.UTF_8));
            new ExportArchive(other, other.journal(), ImportedRoundValidator::check).read(export, "backup.json");
            assertThat(text(other)).isEqualTo(old.source());

            imported(exported(other));
        }
        assertThat(text(store)).isEqualTo("typed here today");
        assertThat(earlier(store)).containsExactly("typed there last week");
    }

    @Test
    void anEmptiedEditorIsNothingNewForAnotherMachine() throws Exception {
        type("typed here", "a", 1, 0, NOON);
        try (Store other = Store.open(directory.resolve("other.db"))) {
            other.journal().drafts().save(EDITOR, Text.of(""), Origin.UNKNOWN, 0, List.of(), NOON);

            assertThat(imported(exported(other))).isEmpty();
        }
        assertThat(text(store)).isEqualTo("typed here");
    }

    @Test
    void twoTabsThatTypeAtOnceLoseNothing() {
        long version = type("abc", "a", 1, 0, NOON).version();
        type("abcd", "a", 2, version, NOON);
        Saved saved = type("abce", "a", 2, version, NOON);

        assertThat(saved.unseen().map(unseen -> unseen.text().source())).contains("abcd");
        assertThat(text(store)).isEqualTo("abce");
        assertThat(earlier(store)).containsExactly("abcd");
    }

    @Test
    void draftsOfAnOlderDatabaseStayAndDoNotWinByTheirDate() throws Exception {
        Path file = directory.resolve("older.db");
        SessionId round = SessionId.next(new Random(1));
        Flyway.configure()
                .dataSource("jdbc:sqlite:" + file, null, null)
                .locations("classpath:db/onsite")
                .placeholders(Map.of("idcol", "integer primary key autoincrement"))
                .target("40")
                .load()
                .migrate();
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                var insert = connection.createStatement()) {
            insert.executeUpdate("insert into drafts (problem, language, source, at) values"
                    + " ('two-sum', 'python', 'old', "
                    + NOON.plus(TEN_YEARS).toEpochMilli()
                    + "), ('two-sum', 'go', 'old too', 5)");
            insert.executeUpdate("insert into session_code (session, item, language, source, at) values ('"
                    + round
                    + "', 1, 'go', 'in a round', 5)");
        }

        try (Store taken = Store.open(file)) {
            Draft old = taken.journal().drafts().find(EDITOR).orElseThrow();
            assertThat(old.text()).isEqualTo(Text.of("old"));
            taken.journal().drafts().save(EDITOR, Text.of("new"), new Origin("a", 1), old.version(), List.of(), NOON);
            assertThat(text(taken)).isEqualTo("new");
            assertThat(taken.journal().drafts().of(round))
                    .extracting(Draft::editor, Draft::text)
                    .containsExactly(org.assertj.core.groups.Tuple.tuple(
                            new DraftKey.OfRound(round, 1, Language.GO), Text.of("in a round")));
        }
    }
}
