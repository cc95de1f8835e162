package onsite.app.study.plan;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.command.CommandContext;
import onsite.app.platform.practice.DueCardQueue;
import onsite.app.platform.practice.ExerciseReviewState;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.rounds.FirstSight;
import onsite.app.platform.rounds.RoundPlan;
import onsite.app.platform.rounds.RoundState;
import onsite.app.platform.schedule.ApplicationStore;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.store.Store;
import onsite.app.platform.store.StoreException;
import onsite.app.study.plan.Checklist.Line;
import onsite.app.study.plan.DailyTodoList.Step;
import onsite.career.application.ApplicationBoard;
import onsite.career.application.DateLabels;
import onsite.career.application.FollowUp;
import onsite.catalog.snapshot.LoadedContent;
import onsite.coach.plan.Plan;
import onsite.coach.plan.PlanOutcome;
import onsite.coach.plan.StudySession;
import onsite.exercise.ExerciseId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Today's to-do list. It's created when the candidate first looks at it, and stays fixed until 4 a.m., so that they
/// can finish it. Only a new target, a new interview or less time changes it, and easy exercises leave it once they're
/// outgrown.
///
/// Thread-safe.
public final class TodaysList {
    private static final Logger log = LoggerFactory.getLogger(TodaysList.class);

    /// The step kind for following up on an application. The application's page marks it as done.
    static final String FOLLOW_UP = "follow-up";

    private static final int FOLLOW_UPS_MAX = 3;
    private static final int EMAIL_MINUTES = 5;

    /// A shorter mock round doesn't count as practice.
    private static final Duration ROUND_MIN = Duration.ofMinutes(5);

    private final StudyPlanService planning;
    private final PracticeHistory practice;
    private final PracticeSuggester suggestions;
    private final Journal journal;

    private final LoadedContent content;
    private final PlanSteps planSteps;

    public TodaysList(Journal journal, LoadedContent content, PracticeHistory practice, StudyPlanService planning) {
        this.planning = planning;
        this.practice = practice;
        this.journal = journal;
        this.content = content;
        this.planSteps = new PlanSteps(practice.exercises());
        this.suggestions = new PracticeSuggester(
                journal, content.decks(), planning, new ExerciseRanking(practice, planning, this::outline));
    }

    /// Creates one for a terminal command.
    static TodaysList load(CommandContext context, Store store) {
        LoadedContent content = context.loadContent();
        PracticeHistory practice = context.practice(content, store.journal());
        return new TodaysList(
                store.journal(),
                content,
                practice,
                new StudyPlanService(
                        content,
                        practice,
                        new FirstSight(store.journal(), practice.rounds(), context.results(content, store.journal())),
                        context.clock()));
    }

    StudyPlanService planning() {
        return planning;
    }

    PracticeHistory practice() {
        return practice;
    }

    LessonCatalog lessons() {
        return LessonCatalog.of(content);
    }

    PracticeSuggester suggestions() {
        return suggestions;
    }

    /// Follow-ups on applications that are due or overdue. They aren't part of the stored list, so
    /// they disappear as soon as they're done.
    List<Line> followUps() {
        List<FollowUp> due = due();
        int shown = due.size() > FOLLOW_UPS_MAX ? FOLLOW_UPS_MAX - 1 : due.size();
        List<Line> lines = new ArrayList<>();
        for (FollowUp each : due.subList(0, shown)) {
            String address =
                    StepIdentity.APPLICATIONS + "/" + each.application().id();
            lines.add(followUp(each.title(), address, 1));
        }
        int more = due.size() - shown;
        if (more > 0) {
            lines.add(followUp(more + " more follow-ups", StepIdentity.APPLICATIONS, more));
        }
        return lines;
    }

    private List<FollowUp> due() {
        // Upcoming deadlines are already shown with the fixed dates.
        return board().due().stream()
                .filter(each -> !each.isFixed() || each.on().isBefore(planning.date()))
                .toList();
    }

    private ApplicationBoard board() {
        return new ApplicationStore(journal).board(practice.zone(), planning.date());
    }

    /// Interviews and deadlines from today on.
    UpcomingDates fixed() {
        return UpcomingDates.of(journal, planning);
    }

    /// Such as `Due today`, for one of [#followUps]; empty if the step stands for several.
    String urgency(Step step) {
        if (!(StepIdentity.of(step) instanceof StepIdentity.ApplicationFollowUp(String applicationId))) {
            return "";
        }
        LocalDate today = planning.date();
        return due().stream()
                .filter(each -> each.application().id().equals(applicationId))
                .findFirst()
                .map(each -> DateLabels.due(each.on(), today))
                .orElse("");
    }

    private static Line followUp(String title, String address, int emails) {
        return new Line(new Step(FOLLOW_UP, title, address, List.of(), EMAIL_MINUTES * emails, false), false);
    }

    boolean isInterviewDay() {
        return practice.target()
                .filter(target -> target.date().equals(planning.today()))
                .isPresent();
    }

    /// The unfinished steps.
    Stream<Step> open() {
        return lines().stream().filter(line -> !line.done()).map(Line::step);
    }

    /// The steps without their lessons.
    List<Line> lines() {
        return studyLines().stream().filter(line -> !line.isLesson()).toList();
    }

    /// The whole day: the steps, their lessons, and the follow-ups.
    Checklist checklist() {
        return new Checklist(
                Stream.concat(studyLines().stream(), followUps().stream()).toList(), minutesADay());
    }

    private OptionalInt minutesADay() {
        return practice.target().filter(target -> !target.date().isBefore(planning.today())).stream()
                .mapToInt(target -> kept().flatMap(DailyTodoList::minutes)
                        .orElse(target.time().on(planning.today())))
                .findFirst();
    }

    private List<Line> studyLines() {
        PracticeSnapshot remembered = practice.now();
        List<Line> lines = withLessons(list(remembered).steps(), remembered);
        return lines.stream()
                .map(line -> line.isCards() ? cards(line.step(), spareMinutes(lines), remembered) : line)
                .toList();
    }

    /// An exercise's lesson isn't stored with the list. One that was finished today stays.
    private List<Line> withLessons(List<Step> steps, PracticeSnapshot remembered) {
        LessonProgress lessons = planning.lessons();
        boolean isLearning = planning.isLearning();
        Set<ExerciseId> listed = new HashSet<>();
        List<Line> all = new ArrayList<>();
        for (Step step : steps) {
            Optional<Lesson> own =
                    PlanSteps.exercise(step).filter(Lesson::isLesson).flatMap(lessons.catalog()::find);
            if (own.isEmpty() && !isStillWanted(step)) {
                continue;
            }
            own.map(Stream::of)
                    .orElseGet(() -> PlanSteps.exercise(step).stream()
                            .flatMap(id -> planning.lessonsBefore(id, lessons, isLearning)))
                    .filter(lesson -> listed.add(lesson.id()))
                    .forEach(lesson -> all.add(new Line(PlanSteps.step(lesson), lessons.isFinished(lesson))));
            if (own.isEmpty()) {
                all.add(new Line(step, isDone(step, steps, remembered)));
            }
        }
        return all;
    }

    /// The minutes that the day has beside its exercises and lessons.
    private int spareMinutes(List<Line> lines) {
        return minutesADay().orElse(Integer.MAX_VALUE)
                - lines.stream()
                        .filter(line -> !line.isCards())
                        .mapToInt(line -> line.step().minutes())
                        .sum();
    }

    /// The plan for the saved target: what's left of this list, and the days that follow from it.
    PlanOutcome plan(StoredInterviewTarget target) {
        return planning.plan(target, sessions(step -> suggestions.withEveryCard(step, practice.now())));
    }

    /// Like [#plan], for callers that don't ask which cards a day has.
    PlanOutcome outline(StoredInterviewTarget target) {
        return planning.outline(target, sessions(step -> step));
    }

    private Optional<List<StudySession>> sessions(UnaryOperator<Step> detailed) {
        return Optional.of(studyLines().stream()
                .filter(line -> !line.done())
                .map(Line::step)
                .map(detailed)
                .map(planSteps::session)
                .toList());
    }

    /// Users can delete their own stories and exercises, even those on the list, and outgrow easy ones.
    private boolean isStillWanted(Step step) {
        return step.kind().equals(PracticeSuggester.CARDS)
                || step.ids().stream()
                        .allMatch(id -> practice.exercises().find(id).isPresent() && !planning.hasOutgrown(id));
    }

    private Optional<DailyTodoList> kept() {
        return journal.entries(DailyTodoList.KIND).find(today()).map(JournalEntry::body);
    }

    /// Without a plan, the list follows the next interview among the applications.
    private Instant targetAt() {
        return practice.target()
                .map(StoredInterviewTarget::at)
                .or(suggestions::interviewDay)
                .orElse(Instant.EPOCH);
    }

    private synchronized DailyTodoList list(PracticeSnapshot remembered) {
        Optional<DailyTodoList> kept = kept();
        if (kept.isPresent() && kept.get().targetAt().equals(targetAt())) {
            return kept.get();
        }
        return remake(remembered, kept.flatMap(DailyTodoList::minutes));
    }

    /// Replaces the open steps with as many as fit into these minutes.
    synchronized void fitInto(int minutesLeft) {
        PracticeSnapshot remembered = practice.now();
        remake(remembered, Optional.of(minutesDone(remembered) + minutesLeft));
    }

    /// With the lessons that were finished today, whose exercises may leave the list.
    private List<Step> finished(PracticeSnapshot remembered) {
        return kept().stream()
                .flatMap(list -> withLessons(list.steps(), remembered).stream())
                .filter(Line::done)
                .map(Line::step)
                .toList();
    }

    private int minutesDone(PracticeSnapshot remembered) {
        return finished(remembered).stream().mapToInt(Step::minutes).sum();
    }

    /// Makes today's list. Its finished steps stay.
    ///
    /// @param minutes see [DailyTodoList#minutes]
    private DailyTodoList remake(PracticeSnapshot remembered, Optional<Integer> minutes) {
        List<Step> steps = new ArrayList<>(finished(remembered));
        OptionalInt minutesLeft = minutes.stream()
                .mapToInt(all -> Math.max(0, all - minutesDone(remembered)))
                .findFirst();
        practice
                .target()
                .filter(target -> !target.date().isBefore(planning.today()))
                .map(target -> planned(target, minutesLeft))
                .orElseGet(() -> suggestions.steps(remembered))
                .stream()
                .filter(step -> steps.stream().noneMatch(s -> isSame(s, step)))
                .toList()
                .forEach(steps::add);
        if (startsWithAProblem(remembered)) {
            steps.sort(Comparator.comparing(step -> !isProblem(step)));
        }
        var list = new DailyTodoList(steps, targetAt(), minutes);
        if (!steps.isEmpty() || minutes.isPresent()) {
            keep(list);
        }
        return list;
    }

    /// Newcomers want to start with a problem, unless they've asked to be taught.
    boolean startsWithAProblem(PracticeSnapshot remembered) {
        return remembered.exercises().isEmpty() && !planning.isLearning();
    }

    /// The list only decides whether today has cards. The review queue decides which, and the day's time how many.
    private Line cards(Step planned, int spareMinutes, PracticeSnapshot remembered) {
        DueCardQueue queue = suggestions.queue(remembered);
        Step all = PracticeSuggester.todaysCards(queue);
        int minutes = Math.max(planned.minutes(), spareMinutes);
        if (all.minutes() <= minutes) {
            return new Line(all, planned.done() || queue.left() == 0);
        }
        int count = minutes * 60 / DueCardQueue.SECONDS_PER_CARD;
        var some =
                new Step(all.kind(), count + " of your " + all.title(), all.address(), all.exercises(), minutes, false);
        return new Line(some, planned.done() || queue.done() >= count);
    }

    private static boolean isSame(Step one, Step other) {
        return StepIdentity.of(one).equals(StepIdentity.of(other));
    }

    private static boolean isProblem(Step step) {
        return step.ids().stream().anyMatch(id -> id.is(ExerciseId.PROBLEM));
    }

    private String today() {
        return planning.today().toString();
    }

    private void keep(DailyTodoList list) {
        try {
            journal.entries(DailyTodoList.KIND).put(today(), list, planning.now());
        } catch (StoreException e) {
            log.warn("today's list may change: {}", e.getMessage());
        }
    }

    /// The planner's steps for today; empty on a day off.
    private List<Step> planned(StoredInterviewTarget target, OptionalInt minutesLeft) {
        List<Step> steps = planning.outline(target, minutesLeft) instanceof Plan plan
                ? plan.on(planning.today()).map(PlanSteps::steps).orElse(List.of())
                : List.of();
        // An exercise brings its own lesson along, and takes it away when it's replaced.
        LessonProgress lessons = planning.lessons();
        boolean isLearning = target.followsPaths();
        Set<String> implied = steps.stream()
                .flatMap(step -> PlanSteps.exercise(step).stream())
                .flatMap(id -> planning.lessonsBefore(id, lessons, isLearning))
                .map(Lesson::address)
                .collect(Collectors.toSet());
        return steps.stream().filter(step -> !implied.contains(step.address())).toList();
    }

    private boolean isDone(Step step, List<Step> all, PracticeSnapshot remembered) {
        if (step.done()) {
            return true;
        }
        LocalDate today = planning.today();
        return switch (StepIdentity.of(step)) {
            case StepIdentity.Cards _ -> suggestions.queue(remembered).left() == 0;
            case StepIdentity.Exercises(List<ExerciseId> ids) ->
                ids.stream().allMatch(id -> wasPracticedOn(today, id, remembered));
            case StepIdentity.MockRound round ->
                roundsOf(today)
                                .filter(plan -> plan.type() == round.type()
                                        && (plan.isAssessment() || !PlanSteps.isAssessment(step)))
                                .count()
                        > all.subList(0, all.indexOf(step)).stream()
                                .filter(each -> isSame(each, step))
                                .count();
            case StepIdentity.LoopRound _ -> isLoopRoundDone(step, all, today);
            case StepIdentity.ApplicationFollowUp _, StepIdentity.Other _ -> false;
        };
    }

    private static boolean wasPracticedOn(LocalDate day, ExerciseId id, PracticeSnapshot remembered) {
        return remembered
                .of(id)
                .map(ExerciseReviewState::day)
                .filter(day::equals)
                .isPresent();
    }

    /// The candidate may be behind the plan, so any round of a loop counts.
    private boolean isLoopRoundDone(Step step, List<Step> all, LocalDate today) {
        long earlier = all.subList(0, all.indexOf(step)).stream()
                .filter(each -> StepIdentity.of(each) instanceof StepIdentity.LoopRound)
                .count();
        return roundsOf(today).filter(plan -> plan.loop().isPresent()).count() > earlier;
    }

    private Stream<RoundPlan> roundsOf(LocalDate today) {
        return practice.rounds().all().stream()
                .filter(round -> round.used(planning.now()).compareTo(ROUND_MIN) >= 0)
                .filter(round -> round.endedAt().map(practice::dayOf).equals(Optional.of(today)))
                .map(RoundState::plan);
    }

    /// Replaces the next exercise with another one of the same kind that fits the day: a later one from the plan if
    /// possible.
    synchronized void pickAnother() {
        PracticeSnapshot remembered = practice.now();
        DailyTodoList list = list(remembered);
        Optional<Step> next = open().findFirst();
        if (next.isEmpty() || next.get().ids().isEmpty() || next.get().kind().equals(PracticeSuggester.CARDS)) {
            return;
        }
        Set<ExerciseId> offered = new HashSet<>();
        journal.entries(DailyTodoList.KIND)
                .all(today())
                .forEach(each -> each.body().steps().forEach(step -> offered.addAll(step.ids())));
        String kind = next.get().ids().getFirst().kind();
        suggestions
                .untried(remembered)
                .filter(exercise -> exercise.id().is(kind))
                .filter(exercise -> !offered.contains(exercise.id()))
                .map(exercise -> PracticeSuggester.step(StudySession.Kind.NEW, exercise))
                .map(other -> list.steps().stream()
                        .map(step -> step.equals(next.get()) ? other : step)
                        .toList())
                .filter(steps -> overtime(steps, remembered) <= overtime(list.steps(), remembered))
                .findFirst()
                .ifPresent(steps -> keep(list.with(steps)));
    }

    /// By how many minutes these steps and their lessons exceed the day.
    private int overtime(List<Step> steps, PracticeSnapshot remembered) {
        int minutes = withLessons(steps, remembered).stream()
                .mapToInt(line -> line.step().minutes())
                .sum();
        return Math.max(0, minutes - minutesADay().orElse(minutes));
    }

    /// Checks off the next step if Onsite can't tell on its own that it's done.
    synchronized void finishNext() {
        DailyTodoList list = list(practice.now());
        List<Step> steps = new ArrayList<>(list.steps());
        open().findFirst().filter(step -> step.exercises().isEmpty()).ifPresent(step -> {
            steps.set(steps.indexOf(step), step.finished());
            keep(list.with(steps));
        });
    }
}
