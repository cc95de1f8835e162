package onsite.app.platform.problemlists;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.problemlists.ProblemQuery.State;
import onsite.app.platform.store.SubmissionHistory.Standing;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Slug;

/// The candidate's state on each exercise that they've submitted code for.
public record SubmissionProgress(Map<ExerciseId, State> exercises) {

    public SubmissionProgress {
        exercises = Map.copyOf(exercises);
    }

    public static SubmissionProgress of(List<Standing> standings) {
        return in(Optional.empty(), standings);
    }

    /// @param language only submissions in this language count; all do when it's empty
    public static SubmissionProgress in(Optional<Language> language, List<Standing> standings) {
        Map<ExerciseId, State> exercises = new HashMap<>();
        for (Standing standing : standings) {
            if (language.isEmpty() || language.get() == standing.language()) {
                exercises.merge(
                        standing.exercise(),
                        standing.solved() ? State.SOLVED : State.TRIED,
                        (before, now) -> before == State.SOLVED ? before : now);
            }
        }
        return new SubmissionProgress(exercises);
    }

    public State state(Slug problem) {
        return exercises.getOrDefault(ExerciseId.problem(problem), State.NEW);
    }

    public boolean solved(Slug problem) {
        return state(problem) == State.SOLVED;
    }

    public int solved(Collection<Slug> some) {
        return (int) some.stream().filter(this::solved).count();
    }

    /// Also counts the problems that were solved without a submission, such as those of an imported list.
    public SubmissionProgress withSolved(Stream<ExerciseId> problems) {
        Map<ExerciseId, State> all = new HashMap<>(exercises);
        problems.forEach(id -> all.put(id, State.SOLVED));
        return new SubmissionProgress(all);
    }
}
