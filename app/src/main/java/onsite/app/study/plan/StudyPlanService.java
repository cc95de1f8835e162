package onsite.app.study.plan;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.practice.ReviewDates;
import onsite.app.platform.problemlists.ProblemList;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.rounds.FirstSight;
import onsite.app.platform.schedule.InterviewSchedule;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.schedule.UpcomingInterview;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.SingleEntryCache;
import onsite.catalog.interview.InterviewContent;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.loop.InterviewLoop;
import onsite.coach.loop.RoundKind;
import onsite.coach.memory.StudyDay;
import onsite.coach.plan.InterviewTarget;
import onsite.coach.plan.Plan;
import onsite.coach.plan.PlanOutcome;
import onsite.coach.plan.PlannableExercises;
import onsite.coach.plan.Planner;
import onsite.coach.plan.StudyHistory;
import onsite.coach.plan.StudySession;
import onsite.coach.plan.StudyTime;
import onsite.coach.readiness.RoundReadiness;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.LoopPhase;

/// Builds one user's study plan from the exercises, roadmap, companies and practice history. Thread-safe.
public final class StudyPlanService {
    private static final int WEEKS_FOR_PATHS = 2;
    private static final int EXERCISES_OF_A_BEGINNER = 20;

    private final LoadedContent content;
    private final InterviewContent interviews;
    private final FirstSight firstSight;
    private final PracticeHistory practice;
    private final Clock clock;
    private final List<ProblemList> lists;
    private final ExerciseProminence prominence;
    private final ExerciseSelection selection;
    private final PlanLessons planLessons;

    /// The latest plan of each variant. One page may need several.
    private final Map<Variant, SingleEntryCache<PlanOutcome>> latest = new ConcurrentHashMap<>();

    private final SingleEntryCache<List<StudyHistory.Mock>> counted = new SingleEntryCache<>();

    private record Variant(boolean isOutline, boolean isTodayFixed) {}

    /// What the planner is told about today.
    ///
    /// @param open the unfinished sessions of today's list, once it's fixed
    /// @param minutesLeft what the candidate has said that they have, in place of their usual hours
    private record Today(Optional<List<StudySession>> open, OptionalInt minutesLeft) {}

    public StudyPlanService(LoadedContent content, PracticeHistory practice, FirstSight firstSight, Clock clock) {
        this.content = content;
        this.firstSight = firstSight;
        this.interviews = content.interview();
        this.practice = practice;
        this.clock = clock;
        this.lists = ProblemList.wellKnown(content);
        this.prominence = new ExerciseProminence(content, lists);
        this.planLessons = new PlanLessons(LessonCatalog.of(content), prominence);
        this.selection = new ExerciseSelection(practice, interviews, prominence);
    }

    ExerciseRegistry exercises() {
        return practice.exercises();
    }

    ExerciseProminence prominence() {
        return prominence;
    }

    ExerciseSelection selection() {
        return selection;
    }

    Optional<StoredInterviewTarget> target() {
        return practice.target();
    }

    InterviewContent content() {
        return interviews;
    }

    ZoneId zone() {
        return practice.zone();
    }

    ReviewDates reviewDates() {
        return practice.reviewDates();
    }

    Instant now() {
        return clock.instant();
    }

    /// The current [StudyDay].
    public LocalDate today() {
        return StudyDay.of(clock.instant(), practice.zone());
    }

    /// The calendar date, for interviews and deadlines. It's ahead of [#today] just after midnight.
    LocalDate date() {
        return LocalDate.ofInstant(clock.instant(), practice.zone());
    }

    public Collection<Company> companies() {
        return schedule().companies().stream()
                .sorted(Comparator.comparing(Company::slug))
                .toList();
    }

    /// Topic names by id, in roadmap order.
    public Map<String, String> topics() {
        Map<String, String> topics = new LinkedHashMap<>();
        prominence.roadmap().forEach(topic -> topics.put(topic.id(), topic.name()));
        return topics;
    }

    /// @param before the current target
    /// @throws InterviewTargetInput.InvalidTargetException if a value is invalid
    public StoredInterviewTarget read(InterviewTargetInput words, Optional<StoredInterviewTarget> before) {
        StoredInterviewTarget read = parse(words, before);
        return before.isEmpty() && words.list().isBlank() && suitsLearningPaths(read)
                ? read.withList(Optional.of(ProblemList.PATHS), read.at())
                : read;
    }

    private StoredInterviewTarget parse(InterviewTargetInput words, Optional<StoredInterviewTarget> before) {
        SortedSet<String> topics = new TreeSet<>(topics().keySet());
        return words.read(before, companies(), topics, lists(), today(), clock.instant());
    }

    /// A junior who has solved little starts with the basics, unless the interview is too close for that.
    private boolean suitsLearningPaths(StoredInterviewTarget target) {
        return target.level() == Level.JUNIOR
                && !target.date().isBefore(target.startedOn().plusWeeks(WEEKS_FOR_PATHS))
                && practice.now().all(ExerciseId.PROBLEM).size() < EXERCISES_OF_A_BEGINNER
                && lists.stream().anyMatch(ProblemList::isPaths);
    }

    /// Parses a complete form, in which an empty field means "none" rather than "keep the previous value".
    StoredInterviewTarget replace(InterviewTargetInput words, Optional<StoredInterviewTarget> before) {
        return before.map(old -> parse(words, Optional.empty()).replacing(old, today()))
                .orElseGet(() -> read(words, before));
    }

    /// @throws InterviewTargetInput.InvalidTargetException if no plan is possible for it
    StoredInterviewTarget checked(StoredInterviewTarget target) {
        List<StoredInterviewTarget.Interview> ahead = target.from(today());
        if (ahead.stream()
                        .map(each -> List.of(each.date(), each.company()))
                        .distinct()
                        .count()
                < ahead.size()) {
            throw new InterviewTargetInput.InvalidTargetException(
                    "date", "You already have that interview on that day. Choose another date.");
        }
        if (plan(target) instanceof PlanOutcome.Refused(String sentence)) {
            throw new InterviewTargetInput.InvalidTargetException("date", sentence);
        }
        return target;
    }

    /// A plan that is free to fill today. Pages show [TodaysList#plan] instead.
    public PlanOutcome plan(StoredInterviewTarget target) {
        return plan(target, Optional.empty());
    }

    /// @param open the unfinished sessions of today's list, once it's fixed
    PlanOutcome plan(StoredInterviewTarget target, Optional<List<StudySession>> open) {
        return plan(target, new Today(open, OptionalInt.empty()), new Variant(false, open.isPresent()));
    }

    private PlanOutcome plan(StoredInterviewTarget target, Today given, Variant variant) {
        Optional<List<StudySession>> open = given.open();
        PracticeSnapshot remembered = practice.now();
        LocalDate today = today();
        // A new instance whenever an exercise changes, even a card.
        ExerciseRegistry version = exercises().withoutOwnCards();
        LessonProgress lessons = lessons();
        List<StudyHistory.Mock> mocks = mocks();
        List<Object> key = List.of(
                target,
                version,
                today,
                SingleEntryCache.identity(remembered),
                given,
                list(target),
                interviews(target),
                lessons.finished(),
                mocks);
        return latest.computeIfAbsent(variant, _ -> new SingleEntryCache<>()).get(key, () -> {
            List<ExerciseInfo> exercises = plannable(target, remembered, variant);
            List<ExerciseId> ids = exercises.stream().map(ExerciseInfo::id).toList();
            boolean proved = selection.hasProvedBasics(target.level());
            // Mastery fades by the minute. A fixed time gives the server and the terminal the same plan.
            Instant endOfDay = StudyDay.start(today.plusDays(1), zone());
            StudyHistory history =
                    practice.history(ids, target.startedOn(), endOfDay).with(mocks);

            PlannableExercises chosen = selection.choose(
                    exercises,
                    target,
                    companies(target),
                    list(target),
                    proved,
                    lessons,
                    planLessons.unread(lessons, exercises, interviews(target), target.followsPaths()));
            StudyTime time = given.minutesLeft().isPresent()
                    ? target.time()
                            .with(
                                    today,
                                    remembered.on(today).minutesInAll()
                                            + given.minutesLeft().getAsInt())
                    : target.time();
            PlanOutcome outcome = open.isPresent()
                    ? Planner.planAround(open.get(), target(target, time), chosen, history, today)
                    : Planner.plan(target(target, time), chosen, history, today);
            return proved && outcome instanceof Plan plan
                    ? plan.leavingOut("Easy problems, because you solve harder ones in time and without hints.")
                    : outcome;
        });
    }

    /// Whether the plan follows the learning paths.
    boolean isLearning() {
        return target().filter(StoredInterviewTarget::followsPaths).isPresent();
    }

    /// The lessons that today's list shows before an exercise.
    Stream<Lesson> lessonsBefore(ExerciseId id, LessonProgress progress, boolean isLearning) {
        return exercises().find(id).stream()
                .flatMap(exercise -> planLessons.onListOf(today(), exercise, progress, isLearning));
    }

    LessonProgress lessons() {
        return LessonProgress.of(content, firstSight.journal(), practice);
    }

    /// The mock rounds that count toward readiness.
    private List<StudyHistory.Mock> mocks() {
        Instant since = now().minus(Duration.ofDays(RoundReadiness.DAYS_MAX));
        return counted.get(
                List.of(
                        practice.newest(),
                        SingleEntryCache.identity(practice.rounds().all()),
                        today()),
                () -> practice.rounds().all().stream()
                        .filter(round -> round.startedAt().isAfter(since)
                                && firstSight.of(round).outcome().isPresent())
                        .map(round -> new StudyHistory.Mock(
                                round.plan().isAssessment()
                                        ? RoundKind.ASSESSMENT
                                        : RoundKind.of(round.plan().type()),
                                practice.dayOf(round.startedAt())))
                        .toList());
    }

    /// The same days and sessions as the plan, but a session of cards may name other cards. Its cost doesn't grow
    /// with the candidate's decks.
    PlanOutcome outline(StoredInterviewTarget target, Optional<List<StudySession>> open) {
        return plan(target, new Today(open, OptionalInt.empty()), new Variant(true, open.isPresent()));
    }

    /// An [#outline] that is free to fill today.
    ///
    /// @param minutesLeft today, if that isn't the usual time
    PlanOutcome outline(StoredInterviewTarget target, OptionalInt minutesLeft) {
        return plan(target, new Today(Optional.empty(), minutesLeft), new Variant(true, false));
    }

    private List<ExerciseInfo> plannable(StoredInterviewTarget target, PracticeSnapshot remembered, Variant variant) {
        ExerciseRegistry source = variant.isOutline() ? exercises().withoutOwnCards() : exercises();
        ExerciseRegistry all = source.in(target.languages(), selection::isStarted);
        List<ExerciseInfo> plannable = all.all()
                // Imported exercises that we don't have would skew the shares of topics, and need no review.
                .filter(each ->
                        !each.id().is(ExerciseId.OWN) || !remembered.imported().containsKey(each.id()))
                .filter(each -> !all.hasHandsOnVersion(each.id()) || remembered.isDone(each.id()))
                .collect(Collectors.toCollection(ArrayList::new));
        if (variant.isOutline()) { // one card is enough for the planner to reserve time
            exercises()
                    .all(ExerciseId.CARD)
                    .filter(ExerciseRegistry::isOwnCard)
                    .findFirst()
                    .ifPresent(plannable::add);
        }
        return plannable;
    }

    /// Whether the plan has dropped this exercise, because the candidate has shown that they don't need it.
    boolean hasOutgrown(ExerciseId id) {
        Optional<ExerciseInfo> found = exercises().find(id);
        return found.filter(selection::isBelowWhatTheyPassed).isPresent()
                || found.filter(exercise -> selection.isOutgrown(exercise, Set.of(), true))
                        .flatMap(exercise -> target().filter(target ->
                                list(target).filter(list -> list.has(exercise)).isEmpty()))
                        .filter(target -> !ExerciseSelection.isReportedMost(id, companies(target)))
                        .filter(target -> selection.hasProvedBasics(target.level()))
                        .isPresent();
    }

    List<ProblemList> lists() {
        return Stream.concat(lists.stream(), practice.lists().stream()).toList();
    }

    /// The problem list that the target follows; empty if there's none, or it was removed.
    Optional<ProblemList> list(StoredInterviewTarget target) {
        return lists().stream()
                .filter(each -> target.list().equals(Optional.of(each.id())))
                .findFirst();
    }

    /// The candidate's progress on their problem list.
    Optional<ProblemListProgress> progress(StoredInterviewTarget target) {
        return list(target).map(list -> ProblemListProgress.of(list, exercises(), practice.now()));
    }

    RecommendationReasons reasons(Optional<StoredInterviewTarget> target, Journal journal) {
        return new RecommendationReasons(
                this, target, CompanyPrinciples.of(target.map(this::companies).orElse(List.of()), journal, interviews));
    }

    Optional<Company> company(Slug slug) {
        return schedule().company(slug);
    }

    InterviewSchedule schedule() {
        return practice.schedule();
    }

    /// A target's interviews, starting with its own.
    List<UpcomingInterview> interviews(StoredInterviewTarget target) {
        return target.from(target.date()).stream().map(schedule()::resolve).toList();
    }

    /// The companies of the interviews that are ahead, in order, each with the rounds of its interview.
    List<Company> companies(StoredInterviewTarget target) {
        return interviews(target).stream()
                .flatMap(each -> each.company().stream())
                .distinct()
                .toList();
    }

    /// The name of the company; empty if the candidate has no particular one in mind.
    Optional<String> company(StoredInterviewTarget target) {
        return target.company().flatMap(this::company).map(Company::name);
    }

    /// A screen or an assessment at no particular company still has its own rounds.
    private static Optional<Company> company(UpcomingInterview interview) {
        return interview
                .company()
                .or(() -> interview
                        .phase()
                        .filter(phase -> phase != LoopPhase.ONSITE)
                        .map(Company.unknown(new Slug(InterviewLoop.TYPICAL.id()), InterviewLoop.TYPICAL.name())::at));
    }

    private InterviewTarget target(StoredInterviewTarget stored, StudyTime time) {
        Set<LocalDate> off = new HashSet<>(stored.datesOff());
        List<InterviewTarget.Interview> later = new ArrayList<>();
        for (StoredInterviewTarget.Interview other : stored.others()) {
            if (!other.date().isBefore(stored.date())) {
                later.add(new InterviewTarget.Interview(company(schedule().resolve(other)), other.date()));
            } else {
                off.add(other.date());
            }
        }
        return new InterviewTarget(
                company(schedule().resolve(stored.interview())),
                stored.level(),
                stored.date(),
                time,
                stored.daysOff(),
                off,
                stored.languages(),
                later);
    }
}
