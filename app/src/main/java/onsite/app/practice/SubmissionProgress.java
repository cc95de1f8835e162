package onsite.app.practice;

import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import onsite.app.practice.ProblemQuery.State;
import onsite.app.store.SubmissionHistory.Standing;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;

/// A summary of the candidate's submissions for each exercise.
public record SubmissionProgress(Map<ExerciseId, ExerciseStatus> exercises) {

    /// @param last the time of the latest submission
    public record ExerciseStatus(State state, int tries, Optional<Instant> last) {
        static final ExerciseStatus NOTHING = new ExerciseStatus(State.NEW, 0, Optional.empty());

        private ExerciseStatus and(Standing standing) {
            State reached = standing.solved() ? State.SOLVED : State.TRIED;
            return new ExerciseStatus(
                    reached.compareTo(state) > 0 ? reached : state,
                    tries + standing.submissions(),
                    last.filter(at -> at.isAfter(standing.lastAt())).or(() -> Optional.of(standing.lastAt())));
        }
    }

    public SubmissionProgress {
        exercises = Map.copyOf(exercises);
    }

    public static SubmissionProgress of(List<Standing> standings) {
        return in(Optional.empty(), standings);
    }

    /// @param language only submissions in this language count; all do when it's empty
    public static SubmissionProgress in(Optional<Language> language, List<Standing> standings) {
        Map<ExerciseId, ExerciseStatus> exercises = new HashMap<>();
        for (Standing standing : standings) {
            if (language.isEmpty() || language.get() == standing.language()) {
                exercises.merge(
                        standing.exercise(),
                        ExerciseStatus.NOTHING.and(standing),
                        (before, now) -> before.and(standing));
            }
        }
        return new SubmissionProgress(exercises);
    }

    public ExerciseStatus with(Slug problem) {
        return exercises.getOrDefault(ExerciseId.problem(problem), ExerciseStatus.NOTHING);
    }

    public boolean solved(Slug problem) {
        return with(problem).state == State.SOLVED;
    }

    public int solved(Collection<Slug> some) {
        return (int) some.stream().filter(this::solved).count();
    }
}
