package onsite.app.study.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Clock;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import onsite.app.FeatureRegistry;
import onsite.app.TestContent;
import onsite.app.platform.context.Feature;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ExerciseStage;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.rounds.FirstSight;
import onsite.app.platform.rounds.MockEventLog;
import onsite.app.platform.rounds.MockRoundHistory;
import onsite.app.platform.rounds.RoundResults;
import onsite.app.platform.rounds.RoundScorer;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.Store;
import onsite.catalog.interview.InterviewContent;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.memory.ReviewScheduler;
import onsite.coach.memory.SchedulerSettings;
import onsite.coach.plan.Plan;
import onsite.coach.plan.PlanDay;
import onsite.coach.plan.StudySession;
import onsite.coach.plan.StudySession.Kind;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Language;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.RoundType;

/// A study plan for a candidate who starts on a Monday. Its days count from 0.
record PlanCase(Company company, Level level, int days, Plan plan) {
    private static final LoadedContent CONTENT = TestContent.all();
    static final LocalDate MONDAY = LocalDate.of(2026, 3, 2);
    static final Clock CLOCK = Clock.fixed(MONDAY.atTime(12, 0).toInstant(ZoneOffset.UTC), ZoneOffset.UTC);
    static final Map<ExerciseId, ExerciseInfo> EXERCISES = new HashMap<>();

    @Override
    public String toString() {
        return company.name() + ", " + level.id() + ", " + days + " days" + (hasReports() ? "" : ", no reports");
    }

    boolean hasReports() {
        return company.reported().isPresent();
    }

    boolean codes() {
        return company.rounds().stream().anyMatch(round -> round.type() == RoundType.CODING);
    }

    int size() {
        return plan.days().size();
    }

    List<StudySession> sessions(Kind kind) {
        return plan.days().stream()
                .flatMap(day -> day.sessions().stream())
                .filter(session -> session.kind() == kind)
                .toList();
    }

    /// New problems and the day of each, in order.
    Map<ExerciseInfo, Integer> problems() {
        return first(RoundType.CODING);
    }

    Map<ExerciseInfo, Integer> first(RoundType type) {
        Map<ExerciseInfo, Integer> found = new LinkedHashMap<>();
        for (int day = 0; day < size(); day++) {
            for (StudySession session : plan.days().get(day).sessions()) {
                if (session.kind() == Kind.NEW && session.round() == type) {
                    found.put(exercise(session), day);
                }
            }
        }
        return found;
    }

    boolean isTypical(ExerciseInfo problem) {
        Company.Favorites typical = company.typical();
        return typical.problems().contains(problem.id().slug())
                || problem.topics().stream().anyMatch(typical.topics()::contains);
    }

    /// With the time that's kept free to go over mock rounds.
    double minutes(Predicate<StudySession> which) {
        double minutes = 0;
        for (PlanDay day : plan.days()) {
            int free = plan.target().time().usual() - day.minutes();
            for (StudySession session : day.sessions()) {
                int debrief = session.kind() == Kind.MOCK ? Math.clamp(free, 0, 15) : 0;
                free -= debrief;
                minutes += which.test(session) ? session.minutes() + debrief : 0;
            }
        }
        return minutes;
    }

    double minutes() {
        return minutes(_ -> true);
    }

    /// One for every company, level and length.
    ///
    /// @param folder for an empty database
    static List<PlanCase> all(Path folder) {
        List<StoredInterviewTarget> targets = new ArrayList<>();
        for (Slug company : CONTENT.interview().companies().keySet()) {
            for (Level level : Level.values()) {
                for (int days : new int[] {9, 42, 84}) {
                    targets.add(target(company, level, days, days == 9 ? 60 : 120, Optional.empty()));
                }
            }
        }
        return of(folder, targets);
    }

    /// The plans of six and twelve weeks that every company would have if nobody had reported its problems.
    static List<PlanCase> withoutReports(Path folder) {
        InterviewContent real = CONTENT.interview();
        var companies = new TreeMap<>(real.companies());
        companies.replaceAll((_, it) -> new Company(
                it.slug(),
                it.name(),
                it.aliases(),
                it.focus(),
                it.style(),
                it.basis(),
                it.rounds(),
                it.tips(),
                it.typical(),
                Optional.empty(),
                it.culture(),
                it.facts()));
        var interview = new InterviewContent(
                companies,
                real.frames(),
                real.bars(),
                real.interviewers(),
                real.questions(),
                real.process(),
                real.day(),
                List.of(),
                List.of());
        List<StoredInterviewTarget> targets = companies.keySet().stream()
                .flatMap(company -> Stream.of(Level.values())
                        .flatMap(level ->
                                Stream.of(42, 84).map(days -> target(company, level, days, 120, Optional.empty()))))
                .toList();
        return of(
                new LoadedContent(CONTENT.root(), CONTENT.catalog(), CONTENT.decks(), interview, Optional.empty()),
                folder,
                targets);
    }

    static List<PlanCase> of(Path folder, List<StoredInterviewTarget> targets) {
        return of(CONTENT, folder, targets);
    }

    private static List<PlanCase> of(LoadedContent content, Path folder, List<StoredInterviewTarget> targets) {
        List<PlanCase> cases = new ArrayList<>();
        try (Store store = Store.open(folder.resolve("onsite.db"))) {
            StudyPlanService planning = planning(content, store);
            for (StoredInterviewTarget target : targets) {
                Company company =
                        planning.company(target.company().orElseThrow()).orElseThrow();
                int days = (int) MONDAY.datesUntil(target.date()).count();
                cases.add(new PlanCase(company, target.level(), days, (Plan) planning.plan(target)));
            }
        }
        return cases;
    }

    static StudyPlanService planning(LoadedContent content, Store store) {
        return list(content, store).planning();
    }

    static TodaysList list(LoadedContent content, Store store) {
        Journal journal = store.journal();
        ExerciseRegistry exercises = Feature.exercises(FeatureRegistry.ALL, CONTENT, journal);
        exercises.all().forEach(exercise -> EXERCISES.put(exercise.id(), exercise));
        LessonCatalog.of(content).lessons().forEach(lesson -> EXERCISES.put(lesson.id(), lesson.info()));
        var practice = new PracticeHistory(
                journal,
                new MockRoundHistory(new MockEventLog(journal)),
                exercises,
                content.interview(),
                new ReviewScheduler(SchedulerSettings.DEFAULT),
                ZoneOffset.UTC,
                CLOCK);
        return new TodaysList(journal, content, practice, planning(content, journal, practice, CLOCK));
    }

    static StudyPlanService planning(LoadedContent content, Journal journal, PracticeHistory practice, Clock clock) {
        var scorer = new RoundScorer(
                journal,
                content.catalog(),
                ExerciseStage::ids,
                id -> Feature.timing(FeatureRegistry.ALL, id, content),
                Feature.roundKinds(FeatureRegistry.ALL)::measure);
        var results = new RoundResults(journal, scorer, clock);
        return new StudyPlanService(content, practice, new FirstSight(journal, practice.rounds(), results), clock);
    }

    static StoredInterviewTarget target(Slug company, Level level, int days, int minutes, Optional<String> list) {
        return new StoredInterviewTarget(
                Optional.of(company),
                level,
                MONDAY.plusDays(days),
                minutes,
                new TreeSet<>(days == 9 ? Set.of() : Set.of(DayOfWeek.SUNDAY)),
                new TreeSet<>(),
                new TreeSet<>(Set.of(Language.JAVA)),
                new TreeSet<>(),
                MONDAY,
                Instant.EPOCH,
                list,
                Optional.empty(),
                List.of(),
                Optional.empty());
    }

    static ExerciseInfo exercise(StudySession session) {
        return exercise(session.items().getFirst());
    }

    static ExerciseInfo exercise(ExerciseId id) {
        return Objects.requireNonNull(EXERCISES.get(id));
    }

    static int minutesOf(PlanDay day, Kind kind) {
        return day.sessions().stream()
                .filter(each -> each.kind() == kind)
                .mapToInt(StudySession::minutes)
                .sum();
    }

    /// One problem over the limit is fine.
    static void assertAtMost(double part, Set<ExerciseInfo> all, Predicate<ExerciseInfo> which) {
        assertThat(all.stream().filter(which).count() - 1).isLessThanOrEqualTo((long) (part * all.size()));
    }
}
