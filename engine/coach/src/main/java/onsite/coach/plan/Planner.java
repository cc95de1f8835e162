package onsite.coach.plan;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.Company.Favorites;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.RoundType;

/// Makes plans. The same target, catalog, history and day give the same plan.
///
/// Missed days need no special case: planning always starts from today. The days ahead don't get
/// longer, so there are fewer new problems.
///
/// A planner covers the days until the next interview. Those that follow soon get an [InterviewShare] of these
/// days. The days after that are planned as if the earlier ones went well. Immutable.
public final class Planner {
    /// Interviews don't ask for this topic, unless the company is known for it. Only long plans get
    /// to it.
    private static final String NEVER = "suffix-array";

    private final InterviewTarget target;
    private final PlannableExercises catalog;
    private final StudyHistory history;
    private final LocalDate today;
    private final StudyCalendar timeline;
    private final TimeAllocation shares;
    private final Favorites typical;
    private final ReportedRanks reported;
    private final LoopSchedule loops;
    private final MockSchedule mocks;
    private final Lessons lessons;
    private final Set<RoundType> practiced;
    private final Optional<ExerciseInfo> reading;

    /// The review queue as of today. Each trial plan gets a copy.
    private final ReviewQueue reviews;

    private Planner(
            InterviewTarget target,
            PlannableExercises catalog,
            StudyHistory history,
            LocalDate today,
            LoopSchedule loops) {
        this.target = target;
        this.loops = loops;
        this.catalog = catalog;
        this.history = history;
        this.today = today;
        this.timeline = new StudyCalendar(target, start(history, today));
        List<InterviewShare> served = InterviewShare.of(target, timeline.size());
        this.shares = TimeAllocation.of(served, timeline);
        this.typical = served.stream().map(each -> each.target().typical()).reduce(Favorites.NONE, Favorites::and);
        this.reported = ReportedRanks.of(served);
        this.mocks = new MockSchedule(shares, timeline, loops, history, today, catalog.followsPaths());
        this.lessons = catalog.lessons().without(history.past().keySet());
        this.reading = catalog.exercises().stream()
                .filter(each -> shares.has(RoundType.CODE_REVIEW) && TimeEstimates.isCodeReview(each))
                .findFirst();
        // A few days are too few to repeat anything that the interview won't ask.
        this.reviews = new ReviewQueue(
                catalog.exercises().stream()
                        .filter(each -> !TimeEstimates.isCodeReview(each) && !isWarmUp(each))
                        .filter(each ->
                                !timeline.isShort() || shares.has(each.rounds().getFirst()))
                        .toList(),
                history.past());
        this.practiced = Stream.concat(
                        catalog.exercises().stream()
                                .filter(each -> history.past().containsKey(each.id()))
                                .map(each -> each.rounds().getFirst()),
                        history.mocks().stream().map(StudyHistory.Mock::type))
                .collect(Collectors.toSet());
    }

    public static PlanOutcome plan(
            InterviewTarget target, PlannableExercises catalog, StudyHistory history, LocalDate today) {
        return plan(target, catalog, history, today, Planner::allDays);
    }

    /// The time for cards on a day that's full of reviews.
    public static int cardMinutes(int minutesADay) {
        var limits = new DailyLimits(minutesADay);
        return limits.cardMinutes(limits.reviewMinutes());
    }

    /// Plans around a day whose list is already fixed, so later days review only what's done or on that list.
    ///
    /// @param open the unfinished sessions of today's list
    public static PlanOutcome planAround(
            List<StudySession> open,
            InterviewTarget target,
            PlannableExercises catalog,
            StudyHistory history,
            LocalDate today) {
        return plan(target, catalog, history, today, planner -> planner.daysAround(open));
    }

    private static PlanOutcome plan(
            InterviewTarget target,
            PlannableExercises catalog,
            StudyHistory history,
            LocalDate today,
            Function<Planner, List<PlanDay>> days) {
        if (target.date().equals(today) && !target.later().isEmpty()) {
            return plan(target.following().orElseThrow(), catalog, history, today, days);
        }
        Optional<String> complaint = InterviewTargetValidator.complaint(target, today);
        if (complaint.isPresent()) {
            return new PlanOutcome.Refused(complaint.get());
        }
        var planner = new Planner(target, catalog, history, today, new LoopSchedule(target, start(history, today)));
        return planner.plan(days.apply(planner));
    }

    private List<PlanDay> daysAround(List<StudySession> open) {
        if (!timeline.from(today).contains(today)) {
            return allDays();
        }
        int number = timeline.before(today).size();
        int done = Math.min(history.minutesOn(today), timeline.minutes(today));
        List<StudySession> sessions =
                open.stream().map(each -> mocks.withRoundType(each, number)).toList();
        var first = new PlanDay(today, timeline.phase(number), done, sessions);
        var tomorrow = new Planner(target, catalog, history.after(List.of(first)), today.plusDays(1), loops);
        return Stream.concat(Stream.of(first), tomorrow.allDays().stream()).toList();
    }

    /// If the clock was set back, the plan starts today.
    private static LocalDate start(StudyHistory history, LocalDate today) {
        return history.startedOn().isAfter(today) ? today : history.startedOn();
    }

    private List<PlanDay> allDays() {
        List<PlanDay> own = timeline.from(today).isEmpty() ? List.of() : ownDays();
        Stream<PlanDay> later = target.following().stream()
                .flatMap(next ->
                        new Planner(next, catalog, history.after(own), target.date(), loops).allDays().stream());
        return Stream.concat(own.stream(), later).toList();
    }

    private List<ExerciseInfo> coding() {
        return catalog.exercises().stream().filter(TimeEstimates::isCoding).toList();
    }

    private List<PlanDay> ownDays() {
        List<ExerciseInfo> problems = coding().stream()
                .filter(_ -> shares.has(RoundType.CODING))
                .filter(each -> suitsLevel(each) || catalog.list().contains(each.id()))
                .filter(each -> !isWarmUp(each))
                .filter(each -> timeline.isLong()
                        || reported.comesFirst(each)
                        || typical.topics().contains(NEVER)
                        || !each.topics().contains(NEVER))
                .toList();
        List<ExerciseInfo> questions = new QuestionSelector(target, catalog, history, shares, typical).questions();
        List<ExerciseInfo> cards = cards();
        Map<RoundType, Double> owed = owed();
        IntFunction<List<ExerciseInfo>> select = selector(problems);
        List<ExerciseInfo> listed = problems.stream()
                .filter(each -> reported.comesFirst(each) && !history.past().containsKey(each.id()))
                .sorted(Comparator.comparingInt(reported::of))
                .toList();
        IntFunction<List<ExerciseInfo>> choose = count -> Stream.concat(
                        listed.stream(), count > listed.size() ? select.apply(count).stream() : Stream.empty())
                .distinct()
                .limit(count)
                .toList();
        // Juniors, broad plans and a month with reported problems get more from a new problem than from a second
        // review. Days of less than two hours have no room for second reviews anyway.
        boolean prefersMore = isBroad()
                || !listed.isEmpty()
                || (timeline.isAMonthAtMost() && problems.stream().anyMatch(reported::has))
                || target.level() == Level.JUNIOR
                || target.minutesADay() < 120;

        int most = timeline.from(today).stream()
                .mapToInt(day -> new DailyLimits(timeline.minutes(day)).problems(catalog.followsPaths()))
                .sum();
        int all = choose.apply(most).size();
        int fits = mostThatFit(all, count -> {
            DayScheduler days = days(choose.apply(count), false, questions, cards, owed);
            fill(days);
            return days.left() == 0 && (prefersMore || days.keepsUp());
        });
        List<ExerciseInfo> chosen = choose.apply(fits);
        return fill(days(chosen, fits == all, questions, cards, owed));
    }

    private IntFunction<List<ExerciseInfo>> selector(List<ExerciseInfo> problems) {
        if (catalog.followsPaths()) {
            return new PathProblemSelector(catalog.paths(), problems, reported, history, timeline)::choose;
        }
        var selector = new ShortPlanProblemSelector(catalog, problems, typical, reported, history, timeline);
        return isBroad() ? new LongPlanProblemSelector(catalog, problems, selector, history)::choose : selector::choose;
    }

    /// A binary search. Each count packs the days differently, so it also looks just past the first miss.
    private int mostThatFit(int all, IntPredicate fit) {
        int fits = 0;
        int tooMany = all + 1;
        while (tooMany - fits > 1) {
            int count = (fits + tooMany) / 2;
            if (fit.test(count)) {
                fits = count;
            } else {
                tooMany = count;
            }
        }

        return IntStream.of(tooMany + 2, tooMany + 1)
                .filter(count -> count <= all)
                .filter(fit)
                .findFirst()
                .orElse(fits);
    }

    /// Mid-level candidates only get the hard problems that their company is known for, unless they have months.
    /// The top of the candidate's own list suits everyone.
    private boolean suitsLevel(ExerciseInfo problem) {
        if (problem.difficulty() != Difficulty.HARD
                || (reported.comesFirst(problem) && (reported.isTop(problem) || target.level() != Level.JUNIOR))) {
            return true;
        }
        return switch (target.level()) {
            case JUNIOR -> false;
            case MID -> timeline.isLong() || (!timeline.isShort() && reported.has(problem));
            case SENIOR, STAFF -> !timeline.isShort();
        };
    }

    /// Seniors with little time skip easy problems, unless they listed them or failed them.
    private boolean isWarmUp(ExerciseInfo exercise) {
        StudyHistory.Past past = history.past().get(exercise.id());
        return timeline.isShort()
                && target.level().compareTo(Level.SENIOR) >= 0
                && exercise.id().is(ExerciseId.PROBLEM)
                && TimeEstimates.isEasy(exercise)
                && !reported.comesFirst(exercise)
                && !catalog.list().contains(exercise.id())
                && (past == null || !past.failed());
    }

    private boolean isHardAndAsked(ExerciseInfo problem) {
        return problem.difficulty() == Difficulty.HARD && (reported.has(problem) || typical.names(problem.id()));
    }

    private boolean isBroad() {
        return timeline.isLong() || !catalog.list().isEmpty();
    }

    private DayScheduler days(
            List<ExerciseInfo> problems,
            boolean hasPlenty,
            List<ExerciseInfo> questions,
            List<ExerciseInfo> cards,
            Map<RoundType, Double> owed) {
        return new DayScheduler(
                new DayAgenda(
                        timeline,
                        shares,
                        new ReviewQueue(reviews),
                        lessons,
                        owed,
                        practiced,
                        new NextInterviewNeeds(target)),
                mocks,
                new CodeReviewSchedule(reading, history.past()),
                new NewProblemQueue(
                        problems,
                        catalog.followsPaths(),
                        reported,
                        timeline,
                        timeline.before(today).size(),
                        isBroad() || problems.stream().anyMatch(this::isHardAndAsked),
                        hasPlenty),
                questions,
                each -> target.level() != Level.JUNIOR && typical.names(each.id()),
                cards);
    }

    private List<PlanDay> fill(DayScheduler days) {
        List<PlanDay> filled = new ArrayList<>();
        int number = timeline.before(today).size();
        for (LocalDate date : timeline.from(today)) {
            int done = Math.min(history.minutesOn(date), timeline.minutes(date));
            int left = timeline.minutes(date) - done;
            filled.add(
                    new PlanDay(date, timeline.phase(number), done, left == 0 ? List.of() : days.fill(number, left)));
            number++;
        }
        return filled;
    }

    /// New ones first, then those that were seen longest ago.
    private List<ExerciseInfo> cards() {
        return catalog.cards().stream()
                .filter(card ->
                        card.language().map(target.languages()::contains).orElse(true))
                .sorted(Comparator.comparing(
                        card -> Optional.ofNullable(history.past().get(card.id()))
                                .map(StudyHistory.Past::on)
                                .orElse(LocalDate.MIN)))
                .toList();
    }

    /// Each round type's time deficit: the minutes it should have had by today, minus those it got. Clamped to half
    /// a day, so that missed days don't crowd the next ones.
    private Map<RoundType, Double> owed() {
        int past = plannedMinutes();
        Map<RoundType, Double> owed = new EnumMap<>(RoundType.class);
        shares.parts().forEach((type, part) -> owed.put(type, part * past));
        history.mocks().stream()
                .filter(each -> !each.on().isBefore(history.startedOn()))
                .forEach(each -> owed.merge(
                        each.type(), (double) -shares.minutes(each.type()) - TimeEstimates.AGAIN, Double::sum));
        for (ExerciseInfo each : catalog.exercises()) {
            StudyHistory.Past done = history.past().get(each.id());
            if (done != null && !done.imported() && !TimeEstimates.isCodeReview(each)) {
                int minutes = each.minutes() + (done.times() - 1) * TimeEstimates.again(each);
                owed.merge(each.rounds().getFirst(), (double) -minutes, Double::sum);
            }
        }
        double most = target.minutesADay() / 2.0;
        owed.replaceAll((_, minutes) -> Math.clamp(minutes, -most, most));
        return owed;
    }

    /// The minutes of the study days before today.
    private int plannedMinutes() {
        return timeline.before(today).stream().mapToInt(timeline::minutes).sum();
    }

    private Plan plan(List<PlanDay> days) {
        List<ExerciseInfo> coding = coding();
        Set<ExerciseId> met = new HashSet<>(history.past().keySet());
        // What was solved on other sites is no progress on this plan.
        List<ExerciseInfo> own =
                coding.stream().filter(each -> !history.isImported(each.id())).toList();
        int solved = (int) own.stream().filter(each -> met.contains(each.id())).count();
        days.forEach(day -> day.sessions().forEach(session -> met.addAll(session.items())));
        List<ExerciseInfo> planned =
                own.stream().filter(each -> met.contains(each.id())).toList();
        PlanProgress standing = standing(planned.size(), solved);
        var shortfalls = new PlanShortfalls();
        shortfalls.missed(standing, target.time());
        shortfalls.sharedDays(target);
        shortfalls.rest(days);
        loops.leftOut().forEach(shortfalls::loop);
        shortfalls.mocks(target, history.after(days), today);
        shortfalls.reported(target, met);
        if (target.interviews().stream()
                .flatMap(each -> each.rounds().stream())
                .anyMatch(round -> round.type() == RoundType.CODING)) {
            shortfalls.topics(catalog.topics(), met);
        }
        int leftOnList =
                (int) catalog.list().stream().filter(id -> !met.contains(id)).count();
        shortfalls.list(leftOnList, catalog.followsPaths());
        return new Plan(target, today, days, DifficultyCounts.of(planned), standing, shortfalls.sentences());
    }

    private PlanProgress standing(int planned, int solved) {
        List<LocalDate> past = timeline.before(today);
        return new PlanProgress(
                past.size(),
                (int) past.stream().filter(day -> history.minutesOn(day) == 0).count(),
                plannedMinutes(),
                history.minutesDone().entrySet().stream()
                        .filter(entry -> !entry.getKey().isBefore(history.startedOn()))
                        .filter(entry -> entry.getKey().isBefore(today))
                        .mapToInt(Map.Entry::getValue)
                        .sum(),
                planned * past.size() / timeline.size(),
                solved);
    }
}
