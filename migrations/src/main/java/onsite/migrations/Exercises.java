package onsite.migrations;

import java.util.List;
import java.util.Optional;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.exercise.interview.Rubric;
import onsite.interviewer.Brief;
import onsite.systemdesign.DesignInterview;

/// What a conversion has to know about today's content. It only asks if it finds an old round.
public interface Exercises {
    /// For a database without old rounds.
    Exercises NONE = new Exercises() {};

    /// Ends the conversion, which would otherwise lose the transcripts and results of old rounds.
    final class UnreadableException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public UnreadableException(String sentence) {
            super(sentence);
        }
    }

    default Optional<Problem> problem(ExerciseId id) {
        return Optional.empty();
    }

    /// The statement of an exercise, or the question.
    default Optional<String> text(ExerciseId id) {
        return Optional.empty();
    }

    /// Empty unless an interviewer follows a script for it.
    default Optional<Brief> brief(RoundType round, ExerciseId id) {
        return Optional.empty();
    }

    /// The usual minutes for each stage; empty unless each earns points.
    default List<Integer> stageMinutes(ExerciseId id) {
        return List.of();
    }

    default Optional<DesignInterview> design(Slug slug) {
        return Optional.empty();
    }

    /// The criteria by which a friend grades a round.
    default Optional<Rubric> rubric(RoundType round) {
        return Optional.empty();
    }
}
