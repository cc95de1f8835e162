package onsite.app.platform.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;
import onsite.app.FeatureRegistry;
import onsite.app.TestContent;
import onsite.app.platform.context.Feature;
import onsite.app.platform.schedule.StoredInterviewTarget.Interview;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.SubmissionId;
import onsite.career.application.Application;
import onsite.career.application.ApplicationStage;
import onsite.career.application.Appointment;
import onsite.career.application.TrackedApplication;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Plans of version 1 kept each company's date themselves.
class PlanMigrationTest {

    private static final Instant NOW = Instant.parse("2026-11-09T12:00:00Z");
    private static final Instant SAVED = Instant.parse("2026-11-02T12:00:00Z");
    private static final LocalDate FIRST = LocalDate.of(2026, 11, 30);
    private static final LocalDate DATE = LocalDate.of(2026, 12, 7);

    @TempDir
    private Path folder;

    private Store store;

    @BeforeEach
    void open() {
        store = Store.open(folder.resolve("onsite.db"));
    }

    @AfterEach
    void close() {
        store.close();
    }

    private static InterviewSchedule schedule(Store store, String company, Interview... others) {
        Journal journal = store.journal();
        journal.entries(StoredInterviewTarget.KIND)
                .put(
                        new StoredInterviewTarget(
                                Optional.of(company).filter(Slug::isSlug).map(Slug::new),
                                Level.MID,
                                DATE,
                                120,
                                new TreeSet<>(),
                                new TreeSet<>(),
                                new TreeSet<>(),
                                new TreeSet<>(),
                                LocalDate.of(2026, 11, 2),
                                SAVED,
                                Optional.of("blind-75"),
                                Optional.of(FIRST),
                                List.of(others),
                                Optional.empty()),
                        SAVED);
        LoadedContent content = TestContent.all();
        var profiles = new CompanyProfiles(
                content.interview(), journal, Feature.exercises(FeatureRegistry.ALL, content, journal));
        return new InterviewSchedule(profiles, ZoneOffset.UTC, () -> NOW);
    }

    private static List<TrackedApplication> applications(Store store) {
        return new ApplicationStore(store.journal()).all(ZoneOffset.UTC);
    }

    @Test
    void eachCompanyGetsAnApplicationAndThePlanStaysTheSame() {
        var stripe =
                new Interview(Optional.of(new Slug("stripe")), DATE.plusDays(7), Optional.empty(), Optional.empty());
        InterviewSchedule schedule = schedule(store, "meta", stripe);

        StoredInterviewTarget target = schedule.target().orElseThrow();

        assertThat(applications(store)).extracting(TrackedApplication::company).containsExactly("Meta", "Stripe");
        assertThat(schedule.ahead())
                .extracting(UpcomingInterview::name, UpcomingInterview::date)
                .containsExactly(tuple("Meta interview", DATE), tuple("Stripe interview", DATE.plusDays(7)));
        assertThat(target.interview().originalDate()).isEqualTo(FIRST);
        assertThat(target.startedOn()).hasToString("2026-11-02");
        assertThat(target.list()).contains("blind-75");
        assertThat(target.minutesADay()).isEqualTo(120);
    }

    @Test
    void anApplicationThatExistsKeepsItsDetailsAndGetsNoSecondDate() {
        var date = new Appointment(Appointment.Kind.INTERVIEW, DATE, Optional.of(LocalTime.NOON), "Four rounds");
        Application own =
                Application.to("Facebook", "SRE").at(ApplicationStage.ONSITE).with(List.of(date));
        new ApplicationStore(store.journal())
                .begin(SubmissionId.next(NOW, new SplittableRandom(1)), own, Optional.empty(), SAVED);

        assertThat(schedule(store, "meta").ahead())
                .extracting(UpcomingInterview::name)
                .containsExactly("Meta onsite");
        assertThat(applications(store)).extracting(TrackedApplication::now).containsExactly(own);
    }

    @Test
    void anInterviewThatThePlanLackedJoinsItOnlyWhenAsked() {
        var id = SubmissionId.next(NOW, new SplittableRandom(1));
        Application own = Application.to("Acme", "").with(List.of(Appointment.interview(FIRST, Optional.empty())));
        new ApplicationStore(store.journal()).begin(id, own, Optional.empty(), SAVED);
        InterviewSchedule schedule = schedule(store, "meta");
        assertThat(schedule.target().orElseThrow().all())
                .extracting(Interview::date)
                .containsExactly(DATE);
        assertThat(schedule.unplanned()).extracting(UpcomingInterview::name).containsExactly("Acme interview");

        schedule.writer().include(id.text());

        assertThat(schedule.target().orElseThrow().all())
                .extracting(Interview::date)
                .containsExactly(FIRST, DATE);
        assertThat(schedule.unplanned()).isEmpty();
    }

    @Test
    void aRemovedApplicationDoesNotComeBack() {
        InterviewSchedule schedule = schedule(store, "meta");
        var id = new SubmissionId(schedule.ahead().getFirst().application().orElseThrow());

        applications(store)
                .getFirst()
                .changes()
                .forEach(change -> new ApplicationStore(store.journal()).undo(id, change.at(), NOW));

        assertThat(schedule.ahead()).isEmpty();
        assertThat(applications(store)).isEmpty();
        assertThat(store.journal()
                        .entries(StoredInterviewTarget.KIND)
                        .only()
                        .orElseThrow()
                        .company())
                .isEmpty();
    }

    @Test
    void savingAPlanThatIsOverMakesNoApplication() {
        var later = new InterviewSchedule(
                schedule(store, "meta").profiles(), ZoneOffset.UTC, () -> NOW.plus(Duration.ofDays(60)));

        later.writer().save(later.target().orElseThrow().withList(Optional.empty(), NOW));

        assertThat(applications(store)).isEmpty();
    }

    @Test
    void addingAnInterviewKeepsATeachersPlan() {
        var plan = new Assignment.Plan(Optional.empty(), Level.MID, 120, Optional.empty(), List.of());
        new AssignmentStore(store).add("Plan", plan, DATE, SAVED, Optional.empty());
        InterviewSchedule schedule = schedule(store, "");
        StoredInterviewTarget own = schedule.target().orElseThrow();
        var screen = new Interview(Optional.empty(), FIRST, Optional.empty(), Optional.empty());

        schedule.writer().add(own.with(screen, Stream.of(), own.startedOn(), NOW), "Acme", Optional.empty(), true);

        assertThat(store.journal()
                        .entries(StoredInterviewTarget.KIND)
                        .only()
                        .orElseThrow()
                        .date())
                .isEqualTo(DATE);
        assertThat(schedule.ahead()).extracting(UpcomingInterview::date).containsExactly(FIRST, DATE);
    }

    @Test
    void twoComputersMakeTheSameApplication() {
        try (Store other = Store.open(folder.resolve("other.db"))) {
            assertThat(schedule(other, "meta").ahead())
                    .isEqualTo(schedule(store, "meta").ahead());
            assertThat(applications(other)).isEqualTo(applications(store));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "startups", "no-longer-in-the-content"})
    void aPlanWithoutARealCompanyStaysAPlan(String company) {
        assertThat(schedule(store, company).ahead())
                .extracting(UpcomingInterview::date)
                .containsExactly(DATE);
        assertThat(applications(store)).isEmpty();
    }

    @Test
    void aTeachersPlanStaysAPlanEvenAfterItIsWithdrawn() {
        var assignments = new AssignmentStore(store);
        var plan = new Assignment.Plan(Optional.of(new Slug("meta")), Level.MID, 120, Optional.empty(), List.of());
        assignments.add("Plan", plan, DATE, SAVED, Optional.empty());
        InterviewSchedule schedule = schedule(store, "meta");
        assertThat(schedule.ahead()).extracting(UpcomingInterview::address).containsExactly("/plan");

        assignments.withdraw(assignments.dueSince(DATE).getFirst().n(), Instant.EPOCH);

        assertThat(schedule.ahead()).extracting(UpcomingInterview::name).containsExactly("Meta interview");
        assertThat(applications(store)).isEmpty();
    }
}
