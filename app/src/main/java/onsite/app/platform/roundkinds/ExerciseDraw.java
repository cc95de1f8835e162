package onsite.app.platform.roundkinds;

import java.util.function.Function;
import java.util.function.Predicate;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

/// Which exercises a single round draws from. It prefers one that the candidate hasn't done.
public sealed interface ExerciseDraw {
    /// Those of the format's kind.
    record OfKind(Predicate<ExerciseInfo> eligible) implements ExerciseDraw {}

    /// Always the same one, which draws its own material.
    record Chosen(Function<ExerciseRegistry, ExerciseId> from) implements ExerciseDraw {}

    /// Those of the format's kind that exist in one of the candidate's languages.
    record InKnownLanguage() implements ExerciseDraw {}

    /// Those of any kind that suit the round's type and the candidate's languages.
    record ForRoundType() implements ExerciseDraw {}

    /// Those that the candidate's company would ask at their level.
    record AsInLoop() implements ExerciseDraw {}
}
