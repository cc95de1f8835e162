package onsite.app.interview.debrief;

import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.html.ExerciseThumbnail;
import onsite.app.platform.practice.LessonProgress;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.Lesson;
import onsite.app.platform.registry.Recommendation;
import onsite.app.platform.roundkinds.RoundKind;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.debrief.Habit;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import onsite.exercise.interview.Level;

/// Chooses an exercise for a round's main weakness, at the candidate's level.
final class NextStep {

    /// Exercises train these. The others take another mock round.
    private static final Set<Habit> OF_THE_SUBJECT = EnumSet.of(
            Habit.CORRECTNESS,
            Habit.EFFICIENCY,
            Habit.INDEPENDENCE,
            Habit.FAULTS,
            Habit.DATA_MODEL,
            Habit.STRUCTURE,
            Habit.DIAGNOSIS,
            Habit.TESTING,
            Habit.COMPLEXITY,
            Habit.ESTIMATES,
            Habit.SIZING,
            Habit.PREDICTIONS,
            Habit.DATA_FLOW,
            Habit.API,
            Habit.SIMPLICITY,
            Habit.REVIEWING,
            Habit.OPERATIONS);

    private final MockUserContext mock;
    private final RoundState round;
    private final LessonProgress lessons;

    NextStep(MockUserContext mock, RoundState round) {
        this.mock = mock;
        this.round = round;
        lessons = mock.user().lessons();
    }

    /// An unseen exercise from the lesson that teaches it; or else another round of the same kind, with that goal.
    ///
    /// @param weakness empty if nobody has found one
    Optional<Recommendation> after(Optional<Habit> weakness) {
        return weakness.filter(OF_THE_SUBJECT::contains).flatMap(this::exercise).or(() -> anotherRound(weakness));
    }

    private Optional<Recommendation> exercise(Habit habit) {
        return round.mainItems().stream()
                .flatMap(item -> lesson(habit, item).stream())
                .flatMap(lesson -> lesson.practice().stream())
                .filter(id ->
                        !lessons.practiced().isDone(id) && round.indexOf(id).isEmpty())
                .flatMap(id -> mock.user().exercises().find(id).stream())
                .filter(this::fitsLevel)
                .findFirst()
                .map(exercise -> step(exercise, habit));
    }

    private boolean fitsLevel(ExerciseInfo exercise) {
        boolean isSenior = mock.level(round).compareTo(Level.SENIOR) >= 0;
        return exercise.difficulty() != (isSenior ? Difficulty.EASY : Difficulty.HARD);
    }

    private static Recommendation step(ExerciseInfo exercise, Habit habit) {
        return new Recommendation(
                Optional.of(exercise.id()),
                exercise.name(),
                goal(habit),
                ExerciseThumbnail.of(exercise),
                exercise.minutes(),
                "",
                "Start",
                ExerciseRegistry.address(exercise.id()),
                Optional.empty(),
                false);
    }

    private static String goal(Habit habit) {
        return "Your goal: " + Character.toLowerCase(habit.goal().charAt(0))
                + habit.goal().substring(1) + ".";
    }

    private Optional<Recommendation> anotherRound(Optional<Habit> habit) {
        List<RoundKind> roundKinds = mock.mocks().roundKinds().menu().stream()
                .filter(kind -> kind.countsAs() == round.plan().type() && !kind.isAssessment())
                .toList();
        return roundKinds.stream()
                .filter(kind ->
                        round.items().stream().anyMatch(item -> item.exercise().is(kind.exerciseKind())))
                .findFirst()
                .map(kind -> new Recommendation(
                        Optional.empty(),
                        "Another round, on a new question",
                        habit.map(it -> goal(it) + " " + it.drill()).orElse(""),
                        ExerciseThumbnail.named("mock"),
                        round.plan().minutes(),
                        "",
                        "Start",
                        "/mocks/ready?type=" + kind.id(),
                        Optional.empty(),
                        false));
    }

    private Optional<Lesson> lesson(Habit habit, RoundExerciseState item) {
        return switch (habit) {
            case ESTIMATES, SIZING -> named("estimates");
            case FAULTS, PREDICTIONS -> named("replication");
            case API -> named("api-styles");
            case DATA_MODEL -> named("choosing-a-database");
            case STRUCTURE -> named("next-requirement");
            case OPERATIONS -> named("reading-metrics");
            default -> lessons.about(item.exercise());
        };
    }

    private Optional<Lesson> named(String slug) {
        return lessons.catalog().find(new ExerciseId(Lesson.KIND, new Slug(slug)));
    }
}
