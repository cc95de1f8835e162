package onsite.app.platform.store;

import static onsite.app.platform.store.FullJournal.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.stream.IntStream;
import onsite.app.career.applications.ApplicationEntries;
import onsite.app.exercises.coding.Judgements;
import onsite.app.platform.registry.PracticeEntry;
import onsite.app.platform.registry.PracticeEntryLog;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.schedule.ApplicationStore.ImportedApplication;
import onsite.career.application.Application;
import onsite.career.application.ApplicationStage;
import onsite.career.application.TrackedApplication;
import onsite.coach.memory.Rating;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.Submission;
import onsite.exercise.TestScope;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// A person has one writer, so nothing may keep it for long.
@Timeout(120)
class OneWriterTest {
    private static final int ROWS = 500;

    @TempDir
    private Path folder;

    private final Random random = new Random(1);

    @OnBothDatabases
    void aSaveWaitsForAnImportAndOutlastsItsFailure(Databases database) throws Exception {
        try (Store store = database.open(folder, "store")) {
            Journal journal = store.journal();
            JournalEntries<JournalEntryKind.Text> wins = journal.entries(ApplicationEntries.WIN);
            var saving = new Thread(() -> wins.put("save", new JournalEntryKind.Text("a"), NOON));

            assertThatThrownBy(() -> journal.imports().from("a table", () -> {
                        assertThat(paste(journal, ROWS, Application::company)).hasSize(ROWS);
                        startAndAwaitBlocked(saving, store);
                        throw new IllegalStateException("cut short");
                    }))
                    .hasMessage("cut short");
            saving.join();

            assertThat(store.list("select id from entries", (row, _) -> row.getString(1)))
                    .containsExactly("save");
        }
    }

    private static void startAndAwaitBlocked(Thread writer, Store store) {
        writer.start();
        while (!store.hasWaitingWriter(PersonId.LOCAL)) {
            Thread.onSpinWait();
        }
    }

    private static ImportedApplication onsite(int number) {
        var application = Application.to("Company " + number, "SRE").at(ApplicationStage.ONSITE);
        return new ImportedApplication(application, LocalDate.of(2026, 10, 5), Optional.empty());
    }

    private List<ImportedApplication> paste(Journal journal, int count, Function<Application, String> key) {
        List<ImportedApplication> list =
                IntStream.range(0, count).mapToObj(OneWriterTest::onsite).toList();
        return new ApplicationStore(journal).addMissing(list, key, ZoneOffset.UTC, NOON, random);
    }

    @OnBothDatabases
    void aLongListOfApplicationsNeedsNoQueryForEachOne(Databases database) {
        try (Store store = database.open(folder, "store")) {
            long before = store.queries();

            assertThat(paste(store.journal(), ROWS, Application::company)).hasSize(ROWS);

            assertThat(store.queries() - before).isLessThan(10);
            List<TrackedApplication> all = new ApplicationStore(store.journal()).all(ZoneOffset.UTC);
            assertThat(all).hasSize(ROWS);
            assertThat(all.getLast().now()).isEqualTo(onsite(ROWS - 1).application());
            assertThat(all.getLast().changes().getFirst().on()).hasToString("2026-10-05");
            assertThat(all.getLast().changes())
                    .extracting(change -> change.after().stage())
                    .containsExactly(ApplicationStage.APPLIED, ApplicationStage.ONSITE);
        }
    }

    @OnBothDatabases
    void aListThatIsPastedTwiceAtOnceIsAddedOnce(Databases database) throws Exception {
        try (Store store = database.open(folder, "store")) {
            Journal journal = store.journal();
            var second = new FutureTask<>(() -> paste(journal, 3, Application::company));

            journal.inTransaction(() -> {
                startAndAwaitBlocked(new Thread(second), store);
                assertThat(paste(journal, 2, Application::company)).hasSize(2);
            });

            assertThat(second.get()).containsExactly(onsite(2));
            assertThat(new ApplicationStore(journal).all(ZoneOffset.UTC)).hasSize(3);
        }
    }

    @OnBothDatabases
    void aChangeComesLastInItsApplicationEvenIfTheClockWasSetBack(Databases database) {
        try (Store store = database.open(folder, "store")) {
            ApplicationStore applications = new ApplicationStore(store.journal());
            TrackedApplication first = applications(store).getFirst();
            Application offer = first.now().at(ApplicationStage.OFFER);

            applications.add(new SubmissionId(first.id()), offer, Optional.empty(), NOON.minusSeconds(60));

            assertThat(applications.all(ZoneOffset.UTC))
                    .extracting(each -> each.now().stage())
                    .containsExactly(ApplicationStage.OFFER, ApplicationStage.ONSITE);
        }
    }

    private List<TrackedApplication> applications(Store store) {
        assertThat(paste(store.journal(), 2, Application::company)).hasSize(2);
        return new ApplicationStore(store.journal()).all(ZoneOffset.UTC);
    }

    @OnBothDatabases
    void practiceThatIsKnownAlreadyNeedsNoWriter(Databases database) {
        try (Store store = database.open(folder, "store")) {
            PracticeEntry done = PracticeEntry.rated(ExerciseId.of("a"), Rating.GOOD, Duration.ofMinutes(9), NOON);
            new PracticeEntryLog(store.journal()).add(done);
            double before = store.writingSeconds();

            new PracticeEntryLog(store.journal()).add(done);

            assertThat(store.writingSeconds()).isEqualTo(before);
        }
    }

    @OnBothDatabases
    void onlyADamagedJudgementGivesWayToAnother(Databases database) {
        try (Store store = database.open(folder, "store")) {
            SubmissionLog log = store.submissions();
            SubmissionId id = SubmissionId.next(NOON, random);
            var submission = Submission.of(new Slug("two-sum"), Language.JAVA, "class");
            log.accept(PersonId.LOCAL, id, submission, new TestScope.All(), NOON);
            log.announced(id, Judgements.wrong("Early."), NOON);
            log.judged(id, Judgements.wrong(), NOON);
            log.judged(id, Judgements.accepted(), NOON);
            assertThat(log.find(id).flatMap(StoredSubmission::judgement)).contains(Judgements.wrong());

            store.write(GroupScope.EVERYTHING, handle -> handle.execute("update judgements set judgement = ?", "{}"));
            log.judged(id, Judgements.accepted(), NOON);

            assertThat(log.find(id).flatMap(StoredSubmission::judgement)).contains(Judgements.accepted());
        }
    }
}
