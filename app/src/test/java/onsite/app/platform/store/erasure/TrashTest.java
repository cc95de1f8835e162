package onsite.app.platform.store.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import onsite.app.RecordedVersion;
import onsite.app.career.applications.ApplicationEntries;
import onsite.app.exercises.coding.Judgements;
import onsite.app.group.people.MemberStore;
import onsite.app.platform.answers.StoryEntries;
import onsite.app.platform.registry.PastedQuestion;
import onsite.app.platform.rounds.Transcript;
import onsite.app.platform.rounds.TranscriptStore;
import onsite.app.platform.store.Databases;
import onsite.app.platform.store.DraftKey;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Text;
import onsite.app.platform.store.JournalSchema;
import onsite.app.platform.store.JournalTest;
import onsite.app.platform.store.OnBothDatabases;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.store.TemporaryFiles;
import onsite.app.platform.store.database.ReadOnlyStoreOpener;
import onsite.app.platform.store.database.SchemaVersion;
import onsite.app.platform.store.database.SqliteBackend;
import onsite.app.platform.web.Role;
import onsite.career.story.Story;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import onsite.migrations.Migrations;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrashTest {
    private static final Instant NOW = Instant.parse("2027-01-01T12:00:00Z");
    private static final String SECRET = "xylophone";

    /// These only hold what Onsite chose or counted, or a file's name on an import that's still in effect.
    private static final Set<String> WITHOUT_OWN_WORDS = Set.of(
            "done", "help", "day", "zone", "lesson", "star", "import", "merge", "retraction", "undone", "erasure");

    /// Their ids mention the round, story or submission that they belong to, or a card shows them.
    private static final Set<String> ERASED_WITH_THEIR_OWNER = Set.of(
            "correction",
            "transcript",
            "debrief",
            "coach",
            "measurement",
            "loop-decision",
            "session-score",
            "lines",
            "code-snapshot",
            "card-picture");

    @TempDir
    private Path folder;

    private final Random random = new Random(1);

    @Test
    void everyKindOfEntryCanBeErasedOrHoldsNoWordsOfThePerson() {
        Set<String> known = new HashSet<>(WITHOUT_OWN_WORDS);
        known.addAll(ERASED_WITH_THEIR_OWNER);
        Stream.of(Erasable.Type.values()).map(Erasable.Type::kind).forEach(known::add);
        RoundFamilies.KINDS.forEach(kind -> known.add(kind.word()));

        assertThat(JournalSchema.INSTALLED.kinds())
                .extracting(JournalEntryKind::word)
                .isSubsetOf(known);
    }

    private static List<String> rows(Store store) {
        return store.list(
                "select kind || id || at from entries where person = 1 and kind in ('session', 'done', 'debrief',"
                        + " 'application', 'negotiation', 'shift', 'lines') union all select id from submissions"
                        + " where person = 1 union all select place || at from drafts where person = 1",
                (row, _) -> row.getString(1));
    }

    @Tag("slow")
    @Test
    void tenDaysOfPracticeComeBackWholeAndEraseWithoutARest() throws IOException {
        Path home = RecordedVersion.LAST.open(RecordedVersion.Source.FOLDER, folder, folder);
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            Trash trash = store.journal().trash();
            List<String> before = rows(store);
            List<Erasable> things = trash.outside();
            List<Erasable> sample = things.stream()
                    .filter(thing -> Trash.isMoved(thing.type()) && random.nextInt(8) == 0)
                    .toList();

            sample.forEach(thing -> trash.delete(thing.type(), thing.id(), NOW));
            assertThat(rows(store)).hasSizeLessThan(before.size());
            sample.forEach(thing -> trash.restore(thing.type(), thing.id(), NOW));
            assertThat(new TreeSet<>(rows(store))).isEqualTo(new TreeSet<>(before));

            store.journal().inTransaction(() -> store.journal().erasures().eraseRows(things, NOW));
            store.journal().erasures().emptyTrash(NOW);
            assertThat(store.list("select distinct kind from entries", (row, _) -> row.getString(1)))
                    .isSubsetOf(WITHOUT_OWN_WORDS);
            assertThat(store.list(
                            "select id from submissions union select source from drafts", (row, _) -> row.getString(1)))
                    .isSubsetOf("");
        }
    }

    private SubmissionId submit(Store store, String code, Instant at) {
        SubmissionId id = SubmissionId.next(at, random);
        var submission = Submission.of(new Slug("two-sum"), Language.JAVA, code);
        store.submissions().accept(PersonId.LOCAL, id, submission, new TestScope.All(), at);
        store.journal().drafts().overwrite(DraftKey.at("two-sum", Language.JAVA), code, at);
        return id;
    }

    @OnBothDatabases
    void codeThatWasWrittenAfterTheDeletionSurvivesTheErasure(Databases database) throws IOException {
        try (Store store = database.open(folder, "store")) {
            Journal journal = store.journal();
            SubmissionId old = submit(store, SECRET, NOW);
            String export = JournalTest.exported(store, journal);
            journal.trash().delete(Erasable.Type.CODE, "problem:two-sum", NOW.plusSeconds(1));
            assertThat(journal.history().standings()).isEmpty();
            assertThat(JournalTest.imported(store, journal, export)).doesNotContainKey("submissions");
            SubmissionId newer = submit(store, "newer", NOW.plusSeconds(2));

            journal.erasures().emptyTrash(NOW.plusSeconds(3));
            store.submissions().judged(old, Judgements.accepted(), NOW);
            var _ = JournalTest.imported(store, journal, export);

            assertThat(store.list("select id from submissions", (row, _) -> row.getString(1)))
                    .containsExactly(newer.text());
            assertThat(store.list("select source from drafts", (row, _) -> row.getString(1)))
                    .containsExactly("newer");
        }
    }

    @OnBothDatabases
    void erasingEverythingAndLeavingTakeTheTrashAlongAndSpareOthers(Databases database) {
        try (Store store = database.open(folder, "store")) {
            List<Journal> journals = Stream.of("Ada", "Bob", "Cy")
                    .map(name -> store.journal(
                            new MemberStore(store).add(name, Role.MEMBER, NOW).person()))
                    .toList();
            for (Journal journal : journals) {
                journal.entries(ApplicationEntries.SIGNATURE).put(new Text(SECRET), NOW);
                journal.trash().delete(Erasable.Type.SIGNATURE, "", NOW);
            }

            journals.get(0).erasures().eraseEverything(NOW);
            new MemberStore(store).remove(journals.get(1).person());

            assertThat(store.number("select count(*) from entries where kind = 'signature'"))
                    .isEqualTo(1);
            assertThat(journals.get(2).trash().restore(Erasable.Type.SIGNATURE, "", NOW))
                    .isTrue();
            assertThat(journals.get(2).entries(ApplicationEntries.SIGNATURE).only())
                    .contains(new Text(SECRET));
            assertThat(store.people()).hasSize(3);
        }
    }

    @OnBothDatabases
    void aStoryLosesAnErasedLineInEveryVersionAndKeepsTheAnswer(Databases database) throws IOException {
        try (Store store = database.open(folder, "store")) {
            Journal journal = store.journal();
            var line = new PastedQuestion(PastedQuestion.Kind.RESUME_LINE, "Cut the " + SECRET + " latency.");
            journal.entries(PastedQuestion.KIND).put("pasted-a", line, NOW);
            var stories = journal.entries(StoryEntries.KIND);
            stories.put("s", new Story(line.name(), Map.of(), "first", new TreeSet<>(Set.of("pasted-a"))), NOW);
            stories.put("s", new Story(line.name(), Map.of(), "my answer", new TreeSet<>()), NOW);
            stories.put("t", new Story("My own title", Map.of(), "", new TreeSet<>(Set.of("pasted-a"))), NOW);
            var draft = DraftKey.OfText.form(Erasable.Type.STORY.draft("s"));
            journal.drafts().overwrite(draft, "{\"title\":\"" + line.name() + "\",\"task\":\"unsaved\"}", NOW);
            String older = JournalTest.exported(store, journal);

            assertThat(journal.erasures().erase(Erasable.Type.QUESTION, "pasted-a", NOW.plusSeconds(1)))
                    .isTrue();
            var _ = JournalTest.imported(store, journal, older);

            assertThat(JournalTest.exported(store, journal))
                    .doesNotContain(SECRET)
                    .contains("my answer", "My own title", "unsaved");
        }
    }

    private static boolean has(Path file, String text) throws IOException, InterruptedException {
        return new ProcessBuilder("grep", "-qsF", text, file.toString()).start().waitFor() == 0;
    }

    @Test
    void anErasureThatWasCutShortIsFinishedLater() throws Exception {
        Path file = folder.resolve("onsite.db");
        Path backup;
        try (Store store = Store.open(file)) {
            store.journal().entries(ApplicationEntries.WIN).put("a", new Text(SECRET), NOW);
            store.journal().entries(ApplicationEntries.WIN).put("b", new Text("stays"), NOW);
            store.backups().daily(store, NOW.atZone(ZoneOffset.UTC));
            backup = store.backups().all().getFirst().file();
            Erasable win =
                    store.journal().erasures().find(Erasable.Type.WIN, "a").orElseThrow();
            store.journal().inTransaction(() -> store.journal().erasures().eraseRows(List.of(win), NOW));
            assertThat(has(backup, SECRET)).isTrue();
        }

        try (Store store = Store.open(file)) {
            store.finishErasures();

            assertThat(has(backup, SECRET) || has(file, SECRET)).isFalse();
            assertThat(has(backup, "stays")).isTrue();
            assertThat(store.backups().all().getFirst().at()).isEqualTo(NOW);
        }
    }

    @Test
    void aDeletedTranscriptLeavesTheFiles() throws Exception {
        Path file = folder.resolve("onsite.db");
        try (Store store = Store.open(file)) {
            new TranscriptStore(store.journal()).put(SECRET, Transcript.without(NOW, Transcript.State.FAILED), NOW);
            store.backups().beforeUpdate(store.source(), Migrations.NEWEST);

            new TranscriptStore(store.journal()).delete(SECRET, NOW, NOW);
            store.finishErasures();

            assertThat(has(store.backups().all().getFirst().file(), SECRET)).isFalse();
            assertThat(SqliteBackend.wal(file)).isEmptyFile();
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {200, 223})
    void aBackupFromBeforeAnUpdateOnlyChangesIfItHasWhatWasErased(int format) throws Exception {
        Path home = new RecordedVersion(format).open(RecordedVersion.Source.FOLDER, folder, folder);
        try (Store store = Store.open(home.resolve("onsite.db"))) {
            Journal journal = store.journal();
            Path backup = store.backups().all().getFirst().file();
            byte[] original = Files.readAllBytes(backup);
            journal.entries(ApplicationEntries.WIN).put("later", new Text(SECRET), NOW);
            assertThat(journal.erasures().erase(Erasable.Type.WIN, "later", NOW))
                    .isTrue();
            assertThat(backup).hasBinaryContent(original);
            JournalEntry<Story> story =
                    journal.entries(StoryEntries.KIND).current().getFirst();
            assertThat(has(backup, story.body().title())).isTrue();

            assertThat(journal.erasures().erase(Erasable.Type.STORY, story.id(), NOW))
                    .isTrue();

            assertThat(has(backup, story.body().title())).isFalse();
            try (ReadOnlyStoreOpener copy = ReadOnlyStoreOpener.ofBackup(backup, store.migrations());
                    Connection connection = SqliteBackend.connect(backup, true)) {
                assertThat(copy.store().journal().history().standings())
                        .isEqualTo(journal.history().standings());
                assertThat(SchemaVersion.version(connection)).contains(Migrations.NEWEST);
            }
        }
    }

    @Test
    void aStartDeletesTheTemporaryFilesOfEndedProcessesOnly() throws Exception {
        Process ended = new ProcessBuilder("true").start();
        ended.waitFor();
        Path ours = TemporaryFiles.file();
        Path left = Files.createTempFile("onsite-data-" + ended.pid() + "-", ".tmp");

        Store.open(folder.resolve("onsite.db")).close();

        assertThat(left).doesNotExist();
        assertThat(Files.deleteIfExists(ours)).isTrue();
    }
}
