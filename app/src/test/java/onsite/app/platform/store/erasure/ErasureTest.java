package onsite.app.platform.store.erasure;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static onsite.app.platform.store.JournalTest.exported;
import static onsite.app.platform.store.JournalTest.imported;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.cards.CardPicture;
import onsite.app.platform.cards.CardStore;
import onsite.app.platform.cards.CustomCard;
import onsite.app.platform.registry.CustomExercise;
import onsite.app.platform.registry.ExerciseNote;
import onsite.app.platform.registry.HintLog;
import onsite.app.platform.registry.PersonalList;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.registry.TutorExchange;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.schedule.ApplicationStore.ImportedApplication;
import onsite.app.platform.store.Databases;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.database.SqliteBackend;
import onsite.app.platform.store.export.ExportArchive;
import onsite.app.platform.store.export.ImportReceipt;
import onsite.app.platform.store.export.ImportResult;
import onsite.app.study.plan.DailyTodoList;
import onsite.career.application.Application;
import onsite.career.application.ApplicationStage;
import onsite.coach.memory.Rating;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("both-databases")
@ParameterizedClass
@MethodSource("onsite.app.platform.store.Databases#chosen")
class ErasureTest {
    private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");
    private static final Instant EARLIER = NOW.minusSeconds(3600);
    private static final String SECRET = "xylophone";
    private static final ExerciseId TWO_SUM = ExerciseId.problem(new Slug("two-sum"));
    private static final byte[] SVG = "<svg>private</svg>".getBytes(UTF_8);
    private static final String PICTURE = CardPicture.nameOf(SVG).orElseThrow();

    private final Path folder;
    private final Store here;

    /// Another server on the same database.
    private final Store twin;

    /// Another computer.
    private final Store there;

    private final Journal journal;

    ErasureTest(Databases database, @TempDir Path folder) {
        this.folder = folder;
        String url = database == Databases.POSTGRESQL ? Databases.newPostgreSql() : "";
        here = url.isEmpty() ? Store.open(folder.resolve("here.db")) : Store.open(url);
        twin = url.isEmpty() ? Store.open(folder.resolve("here.db")) : Store.open(url);
        there = Store.open(folder.resolve("there.db"));
        journal = here.journal();
    }

    @Test
    void aNotesDraftGoesWithItAndNoOldExportBringsItBack() {
        var draft = DraftKey.OfText.form(Erasable.Type.NOTE.draft(TWO_SUM.text()));
        for (Store store : List.of(here, there)) {
            store.journal().drafts().overwrite(draft, SECRET + " 1", EARLIER);
            store.journal().drafts().overwrite(draft, SECRET + " 2", EARLIER.plusSeconds(1));
            note(store, SECRET, EARLIER);
        }

        assertThat(journal.erasures().erase(Erasable.Type.NOTE, TWO_SUM.text(), NOW))
                .isTrue();
        assertThat(journal.trash().outside()).isEmpty();
        journal.drafts().overwrite(draft, "written afterward", NOW.plusSeconds(1));
        assertThat(journal.drafts().copy(there.journal().drafts())).isZero();

        assertThat(here.list("select source from drafts", (row, _) -> row.getString(1)))
                .containsExactly("written afterward");
    }

    @AfterEach
    void close() {
        here.close();
        twin.close();
        there.close();
    }

    private static String export(Store store) throws IOException {
        return exported(store, store.journal());
    }

    /// Also checks that the preview was right.
    private static ImportResult merge(Store store, String json) throws IOException {
        var archive = new ExportArchive(store, store.journal(), (_, _, _) -> Optional.empty());
        return archive.open(new ByteArrayInputStream(json.getBytes(UTF_8)), "a.json", Optional.empty(), export -> {
            ImportResult promised = export.preview(_ -> false).result();
            assertThat(export.add(_ -> false, "a.json", NOW)).isEqualTo(promised);
            return promised;
        });
    }

    private static JournalEntries<ExerciseNote> notes(Store store) {
        return store.journal().entries(ExerciseNote.KIND);
    }

    private static void note(Store store, String text, Instant at) {
        notes(store).put(TWO_SUM.text(), new ExerciseNote(text), at);
    }

    private static List<String> noteTexts(Store store) {
        return notes(store).current().stream()
                .map(note -> note.body().markdown())
                .toList();
    }

    private void erase(Erasable.Type type, String id) {
        assertThat(journal.erasures().erase(type, id, NOW)).isTrue();
        assertThat(journal.erasures().find(type, id)).isEmpty();
    }

    private String undo() {
        ImportReceipt receipt = journal.imports().current().getFirst();
        var _ = journal.imports().undo(receipt, NOW);
        return receipt.id();
    }

    /// Checks an export, the rows that exports leave out, and SQLite's files while they're open.
    private void assertGone(String text) throws IOException {
        assertThat(export(here)).doesNotContain(text);
        String texts = "select id || coalesce(body, '') from entries union all select files from submissions";
        assertThat(here.list(texts, (row, _) -> row.getString(1))).noneMatch(each -> each.contains(text));
        if (!here.isShared()) {
            assertThat(bytes()).doesNotContain(text);
        }
    }

    /// Another process reads them, because closing the file here would release SQLite's locks.
    private String bytes() throws IOException {
        Process cat = new ProcessBuilder("cat", "here.db", "here.db-wal")
                .directory(folder.toFile())
                .start();
        String bytes = new String(cat.getInputStream().readAllBytes(), ISO_8859_1);
        assertThat(bytes).startsWith("SQLite format 3");
        return bytes;
    }

    @Test
    void everyVersionOfANoteGoesAndOtherNotesStay() throws IOException {
        var random = new Random(1);
        for (int i = 0; i < 60; i++) {
            note(here, (SECRET + i).repeat(1 + random.nextInt(900)), EARLIER);
            notes(here).put("problem:other-" + i, new ExerciseNote("stays"), EARLIER);
        }
        notes(here).remove(TWO_SUM.text(), EARLIER);
        assertThat(journal.erasures()
                        .find(Erasable.Type.NOTE, TWO_SUM.text())
                        .orElseThrow()
                        .deleted())
                .isTrue();

        erase(Erasable.Type.NOTE, TWO_SUM.text());

        assertGone(SECRET);
        assertThat(noteTexts(here)).hasSize(60);
        assertThat(journal.erasures().erase(Erasable.Type.NOTE, TWO_SUM.text(), NOW))
                .isFalse();
    }

    @Test
    void noBytesStayWhileAnotherProgramCheckpoints() throws Exception {
        Path file = folder.resolve("there.db");
        var done = new AtomicBoolean();
        try (ExecutorService threads = Executors.newSingleThreadExecutor();
                Connection other = SqliteBackend.connect(file, false);
                Statement statement = other.createStatement()) {
            Future<?> checkpoints = threads.submit(() -> {
                while (!done.get()) {
                    statement.execute("pragma wal_checkpoint(passive)");
                    Thread.sleep(1);
                }
                return true;
            });
            try {
                for (int i = 0; i < 30; i++) {
                    note(there, SECRET, NOW);
                    assertThat(there.journal().erasures().erase(Erasable.Type.NOTE, TWO_SUM.text(), NOW))
                            .isTrue();
                    assertThat(SqliteBackend.wal(file)).isEmptyFile();
                }
            } finally {
                done.set(true);
            }
            checkpoints.get();
        }
    }

    @Test
    void aListAndAConversationGoButUsedHintsStillCount() throws IOException {
        var lists = journal.entries(PersonalList.KIND);
        lists.put("a", new PersonalList(SECRET, "1", List.of("two-sum"), List.of()), EARLIER);
        var exchange = new TutorExchange(SECRET, "", "", "", List.of(), true);
        new HintLog(journal).record(TWO_SUM, exchange, EARLIER);
        new HintLog(journal).record(TWO_SUM, exchange, EARLIER);
        String before = export(here);
        assertThat(merge(there, before).added()).containsEntry("own-list", 1).containsEntry("tutor", 1);

        erase(Erasable.Type.LIST, "a");
        erase(Erasable.Type.CONVERSATION, TWO_SUM.text());
        assertThat(merge(here, before).erased()).isEqualTo(3);

        assertGone(SECRET);
        new HintLog(journal).record(TWO_SUM, TutorExchange.ofMistake("Look again.", true), EARLIER);
        assertThat(new HintLog(journal).of(TWO_SUM.slug()).hints()).hasSize(3);
        assertThat(new HintLog(journal).conversation(TWO_SUM)).hasSize(1);
    }

    @Test
    void aNoteWrittenAfterTheErasureSurvivesEvenIfTheClockWasSetBack() throws IOException {
        note(here, SECRET, NOW.plusSeconds(60));
        String old = export(here);
        erase(Erasable.Type.NOTE, TWO_SUM.text());
        var _ = merge(there, export(here));
        note(here, "new", EARLIER);

        assertThat(imported(here, journal, old)).isEmpty();
        var _ = merge(there, export(here));
        assertThat(merge(there, old).erased()).isEqualTo(1);

        assertThat(noteTexts(here)).containsExactly("new");
        assertThat(noteTexts(there)).containsExactly("new");
        assertThat(export(there)).doesNotContain(SECRET);
        assertGone(SECRET);
    }

    @Test
    void anotherComputerKeepsItsCopyAndIsTold() throws IOException {
        note(here, SECRET, EARLIER);
        var _ = merge(there, export(here));
        erase(Erasable.Type.NOTE, TWO_SUM.text());

        assertThat(merge(there, export(here)).erasedElsewhere())
                .containsExactly(new ImportResult.Kept("note", "two-sum"));
        assertThat(noteTexts(there)).containsExactly(SECRET);

        var _ = merge(here, export(there));
        assertGone(SECRET);
    }

    @Test
    void theCachesOfEveryServerNotice() {
        note(here, SECRET, EARLIER);
        notes(here).put("problem:later", new ExerciseNote("stays"), EARLIER);
        assertThat(noteTexts(here)).isEqualTo(noteTexts(twin)).hasSize(2);
        long version = twin.journal().newest();

        erase(Erasable.Type.NOTE, TWO_SUM.text());

        assertThat(noteTexts(here)).isEqualTo(noteTexts(twin)).containsExactly("stays");
        assertThat(twin.journal().newest()).isGreaterThan(version);
    }

    @Test
    void nobodyErasesAnotherPersonsNote() {
        Journal ada = here.journal(here.person("ada", NOW));
        ada.entries(ExerciseNote.KIND).put(TWO_SUM.text(), new ExerciseNote("hers"), EARLIER);
        assertThat(journal.erasures().erase(Erasable.Type.NOTE, TWO_SUM.text(), NOW))
                .isFalse();
        note(here, SECRET, EARLIER);

        erase(Erasable.Type.NOTE, TWO_SUM.text());

        assertThat(ada.entries(ExerciseNote.KIND).current()).hasSize(1);
    }

    private static void importCards(Journal to, Map<String, CustomCard> cards) {
        Instant at = to.imports().begin("cards", EARLIER).at();
        var _ = to.entries(CardPicture.KIND).addMissing(Map.of(PICTURE, CardPicture.of(SVG)), at);
        var _ = to.entries(CustomCard.KIND).addMissing(cards, at);
    }

    private static CustomCard pictured(String question) {
        return new CustomCard(question, "![](" + PICTURE + ")", Optional.of(question));
    }

    private static void importSolutions(Store store) {
        Journal to = store.journal();
        ImportReceipt receipt = to.imports().begin("problems", EARLIER);
        var exercise = new CustomExercise(SECRET, SECRET, "", "", Difficulty.HARD, 50, EARLIER);
        var _ = to.entries(CustomExercise.KIND).addMissing(Map.of(SECRET, exercise), receipt.at());
        var elsewhere = new ExerciseId(ExerciseId.OWN, new Slug(SECRET));
        new PracticeEntryLog(to).addImported(List.of(PracticeEntry.listed(elsewhere, EARLIER)), receipt.at());
        to.imports().addSolutions(receipt, Map.of(Submission.of(TWO_SUM.slug(), Language.JAVA, SECRET), EARLIER));
        SubmissionId id = to.imports().current().getFirst().submissionIds().getFirst();
        store.submissions().judged(id, Judgements.accepted(), EARLIER);
        new PracticeEntryLog(to)
                .add(new PracticeEntry(id.text(), TWO_SUM, Optional.of(Rating.GOOD), SECRET, Duration.ZERO, EARLIER));
    }

    private static void importApplication(Journal to) {
        var application = new ImportedApplication(
                Application.to(SECRET, "SRE").at(ApplicationStage.SCREEN), LocalDate.of(2026, 3, 2), Optional.empty());
        var _ = new ApplicationStore(to)
                .addMissing(List.of(application), Application::company, ZoneOffset.UTC, EARLIER, new Random(1));
    }

    @Test
    void undoneImportsTakeEverythingWithThemForGood() throws IOException {
        importCards(journal, Map.of("a", pictured(SECRET), "b", pictured(SECRET + " deleted")));
        new CardStore(journal).remove(SECRET + " deleted", EARLIER.plusSeconds(1));
        importSolutions(here);
        importApplication(journal);
        var step = new DailyTodoList.Step("review", SECRET, "", List.of(ExerciseId.OWN + ":" + SECRET), 5, false);
        journal.entries(DailyTodoList.KIND).put("2026-12-01", new DailyTodoList(List.of(step), NOW), NOW);
        String beforeUndo = export(here);
        String latest = journal.imports().current().getFirst().id();
        assertThat(journal.erasures().erase(Erasable.Type.IMPORT, latest, NOW)).isFalse();
        List<String> undone = List.of(undo(), undo(), undo());
        String afterUndo = export(here);
        int revision = new ApplicationStore(journal).revision();

        undone.forEach(id -> erase(Erasable.Type.IMPORT, id));

        assertThat(merge(here, beforeUndo).added()).isEmpty();
        assertThat(merge(here, afterUndo).added()).isEmpty();
        assertGone(SECRET);
        assertGone(CardPicture.of(SVG).base64());
        assertThat(here.number("select count(*) from judgements")).isZero();
        assertThat(new ApplicationStore(journal).revision()).isEqualTo(revision);

        var _ = merge(there, export(here));
        assertThat(merge(there, beforeUndo).added()).isEmpty();
    }

    @Test
    void whatUndoKeptStaysWithItsPicture() throws IOException {
        var cards = journal.entries(CustomCard.KIND);
        importCards(journal, Map.of("a", pictured(SECRET), "practiced", pictured("Why?"), "edited", pictured("How?")));
        var review = PracticeEntry.rated(ExerciseId.card(new Slug("practiced")), Rating.GOOD, Duration.ZERO, NOW);
        new PracticeEntryLog(journal).add(review);
        cards.put("edited", new CustomCard("How so?", "So."), NOW.minusSeconds(1));

        erase(Erasable.Type.IMPORT, undo());

        assertGone(SECRET);
        assertThat(cards.current()).extracting(JournalEntry::id).containsExactlyInAnyOrder("practiced", "edited");
        assertThat(new CardStore(journal).picture(PICTURE)).isPresent();
        assertThat(new PracticeEntryLog(journal).lastCard()).contains(review);
    }

    @Test
    void theOriginalFileCanBeImportedAgainBeforeOrAfterTheErasure() throws IOException {
        Map<String, CustomCard> file = Map.of("a", pictured("Why?"));
        importCards(journal, file);
        erase(Erasable.Type.IMPORT, undo());
        importCards(journal, file);
        String second = undo();
        importCards(journal, file);

        erase(Erasable.Type.IMPORT, second);

        var _ = merge(there, export(here));
        for (Store store : List.of(here, there)) {
            assertThat(store.journal().entries(CustomCard.KIND).current()).hasSize(1);
            assertThat(new CardStore(store.journal()).picture(PICTURE)).isPresent();
        }
    }

    @Test
    void anErasedExportLeavesWhatWasHereAndNeverHarmsItsSource() throws IOException {
        note(here, "mine", EARLIER);
        var _ = merge(there, export(here));
        note(there, SECRET, NOW);
        importCards(there.journal(), Map.of("a", pictured(SECRET)));
        importSolutions(there);
        importApplication(there.journal());
        String source = export(there);
        var _ = merge(here, source);
        String beforeUndo = export(here);

        erase(Erasable.Type.IMPORT, undo());

        assertThat(merge(here, beforeUndo).added()).isEmpty();
        assertGone(SECRET);
        assertThat(new CardStore(journal).picture(PICTURE)).isEmpty();
        assertThat(noteTexts(here)).containsExactly("mine");
        assertThat(merge(there, export(here)).erasedElsewhere()).containsExactly(new ImportResult.Kept("merge", ""));
        assertThat(export(there)).isEqualTo(source);
    }

    @Test
    void anExportThatWasImportedAgainSurvivesTheErasureOfItsFirstImport() throws IOException {
        note(there, "theirs", EARLIER);
        importSolutions(there);
        var _ = merge(here, export(there));
        String first = undo();
        var _ = merge(here, export(there));

        erase(Erasable.Type.IMPORT, first);

        assertThat(noteTexts(here)).containsExactly("theirs");
        assertThat(journal.history().standings()).hasSize(1);
        assertThat(merge(here, export(there)).erased()).isZero();
    }

    @Test
    void undoingAnImportTakesBackItsMarkers() throws IOException {
        note(there, "theirs", EARLIER);
        String old = export(there);
        assertThat(there.journal().erasures().erase(Erasable.Type.NOTE, TWO_SUM.text(), NOW))
                .isTrue();
        var _ = merge(here, export(there));

        var _ = undo();
        var _ = merge(here, old);

        assertThat(noteTexts(here)).containsExactly("theirs");
    }
}
