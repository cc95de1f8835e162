package onsite.app.study.plan;

import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.html.ExerciseThumbnail;
import onsite.app.platform.html.FormattedTime;
import onsite.app.platform.practice.DueCardQueue;
import onsite.app.platform.practice.ExerciseReviewState;
import onsite.app.platform.practice.PracticeHistory;
import onsite.app.platform.practice.PracticeSnapshot;
import onsite.app.platform.practice.RankedRecommendations;
import onsite.app.platform.registry.AssignedExercise;
import onsite.app.platform.registry.Curriculum;
import onsite.app.platform.registry.LearningPath;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.schedule.StoredInterviewTarget;
import onsite.app.platform.store.SingleEntryCache;
import onsite.app.study.plan.Checklist.Line;
import onsite.app.study.plan.DailyTodoList.Step;
import onsite.career.application.Appointment;
import onsite.career.application.FollowUp;
import onsite.coach.plan.StudySession;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.RoundType;

/// Recommends the next step: a group's homework, the rest of today's list, then follow-ups, then
/// [PracticeSuggester].
public final class NextStepRecommender {
    private static final Recommendation GOOD_LUCK = new Recommendation(
            Optional.empty(),
            "Good luck!",
            "Your interview is today. Take a breath, and go through your checklist.",
            ExerciseThumbnail.named("mock"),
            10,
            "",
            "Open the checklist",
            "/day",
            Optional.empty(),
            true);

    private static final Recommendation PLACEMENT = new Recommendation(
            Optional.empty(),
            "Skip what you know",
            "See what this problem lets you skip, and try another if you like.",
            ExerciseThumbnail.named("mock"),
            1,
            "",
            "Continue",
            PlacementPages.PATH,
            Optional.empty(),
            false);

    private final TodaysList list;
    private final PracticeHistory practice;
    private final StudyPlanService planning;
    private final SingleEntryCache<RankedRecommendations> latest = new SingleEntryCache<>();

    public NextStepRecommender(TodaysList list, PracticeHistory practice, StudyPlanService planning) {
        this.list = list;
        this.practice = practice;
        this.planning = planning;
    }

    /// Most pages call this, so the result is cached until the journal changes, a card becomes due, or the minute
    /// ends.
    public RankedRecommendations steps(List<AssignedExercise> homework) {
        long newest = practice.newest();
        PracticeSnapshot remembered = practice.now();
        Instant now = planning.now();
        Object due = SingleEntryCache.identity(list.suggestions().queue(remembered));
        return latest.get(
                List.of(newest, practice.newest(), due, now.truncatedTo(ChronoUnit.MINUTES), homework),
                () -> steps(remembered, homework));
    }

    private RankedRecommendations steps(PracticeSnapshot remembered, List<AssignedExercise> homework) {
        boolean isNewcomer = list.startsWithAProblem(remembered);
        List<Step> listed = list.checklist().lines().stream()
                .filter(line -> !line.done() && !(isNewcomer && line.isOpenLesson()))
                .map(Line::step)
                .toList();
        List<Recommendation> first = new ArrayList<>();
        UpcomingDates dates = list.fixed();
        dates.next(LocalDateTime.ofInstant(planning.now(), practice.zone()))
                .map(each -> fixed(each, dates.today()))
                .or(() -> list.isInterviewDay() ? Optional.of(GOOD_LUCK) : Optional.empty())
                .ifPresent(first::add);
        first.addAll(assigned(homework, remembered));
        int urgent = first.size();
        first.addAll(described(listed.stream(), remembered, true));
        var more = new SingleEntryCache<List<Recommendation>>();
        PracticeSuggester suggestions = list.suggestions();
        return new RankedRecommendations(
                first,
                urgent,
                done -> sequel(done, remembered),
                () -> more.of(listed, _ -> unlisted(suggestions.more(remembered), listed, remembered)),
                () -> unlisted(PracticeSuggester.cards(suggestions.queue(remembered)), listed, remembered));
    }

    private List<Recommendation> assigned(List<AssignedExercise> homework, PracticeSnapshot remembered) {
        Function<ExerciseId, Optional<ExerciseInfo>> exercises = list.lessons().finder(practice.exercises());
        List<Recommendation> steps = new ArrayList<>();
        for (AssignedExercise assigned : homework) {
            Optional<ExerciseInfo> found = exercises.apply(assigned.exercise());
            if (found.isPresent()) {
                Step step = PracticeSuggester.step(StudySession.Kind.NEW, found.get());
                steps.add(exercise(step, found.get(), remembered, assigned.note(), true));
            }
        }
        return steps;
    }

    /// The step after one that the candidate took outside their plan: the next of its learning path, or the rest of
    /// the placement.
    private Optional<Recommendation> sequel(ExerciseId done, PracticeSnapshot remembered) {
        Curriculum curriculum = list.lessons().curriculum();
        boolean isPlacement = curriculum.placement().containsKey(done);
        Optional<LearningPath> path = curriculum.pathOf(done);
        if (path.isEmpty() && !isPlacement) {
            return Optional.empty();
        }
        Optional<StoredInterviewTarget> target = practice.target();
        if (target.isPresent() && list.checklist().has(done)) {
            return Optional.empty();
        }
        if (isPlacement && target.filter(StoredInterviewTarget::followsPaths).isPresent()) {
            return Optional.of(PLACEMENT);
        }
        return planning.lessons().nextOnPath(done, practice.exercises()).map(next -> {
            Step step = PracticeSuggester.step(StudySession.Kind.NEW, next);
            return exercise(
                    step,
                    next,
                    remembered,
                    "Learning path: " + path.orElseThrow().lesson().title(),
                    false);
        });
    }

    private List<Recommendation> unlisted(Stream<Step> steps, List<Step> listed, PracticeSnapshot remembered) {
        Set<String> addresses = listed.stream().map(Step::address).collect(Collectors.toSet());
        return described(steps.filter(step -> !addresses.contains(step.address())), remembered, false);
    }

    private List<Recommendation> described(Stream<Step> steps, PracticeSnapshot remembered, boolean listed) {
        Optional<Company> company = list.suggestions().company();
        Function<ExerciseId, Optional<ExerciseInfo>> exercises = list.lessons().finder(practice.exercises());
        return steps.map(step -> {
                    if (step.ids().isEmpty() || step.kind().equals(PracticeSuggester.CARDS)) {
                        return other(step, remembered, listed);
                    }
                    return exercises
                            .apply(step.ids().getFirst())
                            .map(each -> exercise(step, each, remembered, typical(company, each), listed))
                            .orElseGet(() -> other(step, remembered, listed));
                })
                .toList();
    }

    private static Recommendation fixed(FollowUp date, LocalDate today) {
        boolean interview = date.is(Appointment.Kind.INTERVIEW);
        String text = date.when(today)
                + (interview
                        ? ". Good luck! Take a breath, and go through your checklist."
                        : ". They're waiting to hear from you.");
        String address = interview
                ? GOOD_LUCK.address()
                : "/applications/" + date.application().id();
        return new Recommendation(
                Optional.empty(),
                date.title(),
                text,
                GOOD_LUCK.sketch(),
                GOOD_LUCK.minutes(),
                "",
                interview ? GOOD_LUCK.button() : "Open",
                address,
                Optional.empty(),
                true);
    }

    private Recommendation exercise(
            Step step, ExerciseInfo exercise, PracticeSnapshot remembered, String note, boolean listed) {
        return new Recommendation(
                Optional.of(exercise.id()),
                PlanSteps.round(step).isPresent() ? step.title() : exercise.name(),
                about(step, exercise, remembered),
                ExerciseThumbnail.of(exercise),
                step.minutes(),
                note,
                remembered.unsolved().containsKey(exercise.id()) ? "Continue" : "Start",
                step.address(),
                Optional.empty(),
                listed);
    }

    private static String typical(Optional<Company> company, ExerciseInfo exercise) {
        return company.filter(there -> ExerciseRanking.asks(there, exercise.id()))
                .map(there -> "Typical at " + there.name())
                .orElse("");
    }

    private String about(Step step, ExerciseInfo exercise, PracticeSnapshot remembered) {
        if (step.kind().equals(StudySession.Kind.REHEARSAL.id())) {
            return "A light rehearsal of your interview. You know this one, so start from scratch and talk out loud.";
        }
        if (step.kind().equals(StudySession.Kind.REVIEW.id())) {
            return remembered.of(exercise.id()).map(this::again).orElseGet(() -> about(exercise));
        }
        return about(exercise);
    }

    private String again(ExerciseReviewState known) {
        return "You last did this "
                + FormattedTime.of(known.at(), planning.now(), practice.zone()).words()
                + ". Can you still do it?";
    }

    private static String about(ExerciseInfo exercise) {
        return exercise.question().isEmpty() ? ExerciseTextPreview.of(exercise.text()) : exercise.question();
    }

    private static String aboutFollowUp(String urgency) {
        return (urgency.isEmpty() ? "Each" : urgency + ". It") + " only takes a few minutes.";
    }

    private static String aboutCards(DueCardQueue queue) {
        return (queue.isAllNew() ? "Short questions" : queue.words())
                + ". The ones you know come back less and less often.";
    }

    private Recommendation other(Step step, PracticeSnapshot remembered, boolean listed) {
        record Look(String text, String sketch, String button) {}
        boolean isMock = PlanSteps.round(step).isPresent();
        // An assessment starts on its own page.
        Optional<RoundType> round = PlanSteps.round(step).filter(_ -> !PlanSteps.isAssessment(step));
        Look look = switch (step.kind()) {
            case PracticeSuggester.CARDS ->
                new Look(aboutCards(list.suggestions().queue(remembered)), "card", "Start");
            case TodaysList.FOLLOW_UP -> new Look(aboutFollowUp(list.urgency(step)), "letter", "Open");
            default -> new Look(isMock ? "The clock starts when you do." : "", "mock", "Start");
        };
        return new Recommendation(
                step.ids().stream().findFirst(),
                step.title(),
                look.text(),
                ExerciseThumbnail.named(look.sketch()),
                step.minutes(),
                "",
                look.button(),
                step.address(),
                round,
                listed);
    }
}
