package onsite.coach.plan;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;

/// The exercises and cards available to the planner.
///
/// @param exercises with unique ids, most frequently asked first
/// @param cards and other brief exercises, in learning order
/// @param places the position of each problem's topic on the roadmap, from 0; problems without one come first
/// @param list the problems that the candidate wants to work through before any others; may be empty
/// @param seldom rarely asked problems, for plans that have time for all the others
/// @param topics those of the roadmap that the candidate has to learn, in its order
/// @param paths in learning order; empty unless the plan follows them
/// @param classics problems that many companies ask
public record PlannableExercises(
        List<ExerciseInfo> exercises,
        List<ExerciseInfo> cards,
        Map<ExerciseId, Integer> places,
        Set<ExerciseId> list,
        Set<ExerciseId> seldom,
        List<Topic> topics,
        List<Path> paths,
        Set<ExerciseId> classics,
        Lessons lessons) {

    public record Topic(String name, List<ExerciseId> problems) {
        public Topic {
            problems = List.copyOf(problems);
        }
    }

    /// The learning path of one pattern.
    ///
    /// @param steps problems that build on each other
    /// @param essential whether even a short plan teaches it
    /// @param related the problems on no path that need this pattern
    public record Path(List<ExerciseId> steps, boolean essential, Set<ExerciseId> related) {
        public Path {
            steps = List.copyOf(steps);
            related = Set.copyOf(related);
        }
    }

    public PlannableExercises(List<ExerciseInfo> exercises, List<ExerciseInfo> cards, Map<ExerciseId, Integer> places) {
        this(exercises, cards, places, Set.of(), Set.of(), List.of(), List.of(), Set.of(), Lessons.NONE);
    }

    public PlannableExercises {
        exercises = List.copyOf(exercises);
        cards = List.copyOf(cards);
        places = Map.copyOf(places);
        list = Set.copyOf(list);
        seldom = Set.copyOf(seldom);
        topics = List.copyOf(topics);
        paths = List.copyOf(paths);
        classics = Set.copyOf(classics);
        Set<ExerciseId> ids = new HashSet<>();
        exercises.forEach(exercise -> checkNew(ids, exercise.id()));
        cards.forEach(card -> checkNew(ids, card.id()));
    }

    int place(ExerciseInfo exercise) {
        return places.getOrDefault(exercise.id(), 0);
    }

    boolean followsPaths() {
        return !paths.isEmpty();
    }

    private static void checkNew(Set<ExerciseId> ids, ExerciseId id) {
        if (!ids.add(id)) {
            throw new IllegalArgumentException("two things to practice are called " + id);
        }
    }
}
