package onsite.migrations;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.coach.session.SessionScore;
import onsite.coach.session.TimedEvent;
import onsite.exercise.ExerciseId;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.incident.drill.Drill;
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

    default Optional<String> name(ExerciseId id) {
        return Optional.empty();
    }

    /// Empty unless an interviewer follows a script for it, and it has that stage.
    ///
    /// @param stage from 1
    default Optional<Brief> brief(RoundType round, ExerciseId id, int stage) {
        return Optional.empty();
    }

    /// The usual minutes for each stage; empty unless each earns points.
    default List<Integer> stageMinutes(ExerciseId id) {
        return List.of();
    }

    default Optional<DesignInterview> design(Slug slug) {
        return Optional.empty();
    }

    default Optional<Drill> drill(Slug slug) {
        return Optional.empty();
    }

    /// Empty unless the events are those of a finished session of this exercise.
    ///
    /// @param events as JSON, in format 234
    default Optional<SessionScore> score(ExerciseId id, List<TimedEvent<String>> events) {
        return Optional.empty();
    }

    /// The files that a bug squash begins with.
    default Map<String, String> starter(ExerciseId id) {
        return Map.of();
    }
}
