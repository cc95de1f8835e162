package onsite.app.platform.submissions;

import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import onsite.app.platform.registry.PastedProblems;
import onsite.app.platform.store.PersonId;
import onsite.app.platform.store.Store;
import onsite.exercise.ExerciseId;
import onsite.exercise.Grader;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.judge.Judge;
import onsite.judge.ProblemGrader;

/// Finds an exercise's grader. A pasted problem's depends on who pasted it: two people can import the same id.
///
/// @param builtIn empty for an exercise that doesn't exist, or takes no code
/// @param judge resolved lazily, because it may still be starting
public record Graders(
        Function<ExerciseId, Optional<Grader>> builtIn,
        BiFunction<PersonId, ExerciseId, Optional<Problem>> pasted,
        Supplier<Judge> judge,
        Function<Language, String> fallbackNotes) {
    public static Graders of(Function<ExerciseId, Optional<Grader>> builtIn, Store store, SharedProgramRunner shared) {
        return new Graders(
                builtIn,
                (person, id) -> new PastedProblems(store.journal(person)).find(id),
                shared::judge,
                shared::fallbackNote);
    }

    public Optional<Grader> find(PersonId person, ExerciseId exercise) {
        return exercise.isPasted() ? pasted.apply(person, exercise).map(this::grader) : builtIn.apply(exercise);
    }

    /// The grader to run, for a verdict that a candidate sees.
    public Grader noting(Grader grader) {
        return new FallbackNotingGrader(grader, fallbackNotes);
    }

    public Grader grader(Problem problem) {
        return new ProblemGrader(problem, judge);
    }
}
