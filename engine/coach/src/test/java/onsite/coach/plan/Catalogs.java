package onsite.coach.plan;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import onsite.coach.Made;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;

/// Catalogs to plan from.
final class Catalogs {
    private static final List<String> TOPICS = List.of(
            "arrays",
            "hash-map",
            "two-pointers",
            "recursion",
            "linked-list",
            "sorting",
            "binary-search",
            "trees",
            "heap",
            "graphs",
            "shortest-path",
            "bits",
            "dynamic-programming",
            "bitmask-dp",
            "trie",
            "greedy");

    private Catalogs() {}

    static <T> T any(SplittableRandom random, T[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    /// As many problems as the usual plan asks for, a few designs and stories, and cards.
    static PlannableExercises usual() {
        List<ExerciseInfo> exercises = new ArrayList<>();
        add(exercises, "easy", Difficulty.EASY, 70, 20);
        add(exercises, "medium", Difficulty.MEDIUM, 70, 35);
        add(exercises, "hard", Difficulty.HARD, 25, 55);
        for (int i = 0; i < 12; i++) {
            exercises.add(Made.exercise(
                    ExerciseId.question(new Slug("design-" + i)),
                    Difficulty.MEDIUM,
                    RoundType.DESIGN,
                    60,
                    Optional.empty()));
        }
        List<ExerciseInfo> cards = new ArrayList<>();
        for (int i = 0; i < 180; i++) {
            cards.add(Made.card("card-" + i));
        }
        return new PlannableExercises(exercises, cards, Map.of());
    }

    private static void add(List<ExerciseInfo> exercises, String name, Difficulty difficulty, int count, int minutes) {
        for (int i = 0; i < count; i++) {
            exercises.add(Made.problem(
                    name + "-" + i,
                    difficulty,
                    minutes,
                    TOPICS.get(i % TOPICS.size()),
                    TOPICS.get(i * 7 % TOPICS.size())));
        }
    }

    /// A random catalog of any size.
    static PlannableExercises random(SplittableRandom random) {
        int topics = random.nextInt(1, 25);
        List<ExerciseInfo> exercises = new ArrayList<>();
        int count = random.nextInt(0, 120);
        for (int i = 0; i < count; i++) {
            String[] of = new String[random.nextInt(4)];
            for (int j = 0; j < of.length; j++) {
                of[j] = "t" + random.nextInt(topics);
            }
            exercises.add(Made.exercise(
                    ExerciseId.problem(new Slug("e" + i)),
                    any(random, Difficulty.values()),
                    random.nextInt(5) > 0 ? RoundType.CODING : any(random, RoundType.values()),
                    random.nextInt(5, 120),
                    random.nextInt(10) == 0 ? Optional.of("https://example.org/" + i) : Optional.empty(),
                    of));
        }
        List<ExerciseInfo> cards = new ArrayList<>();
        int cardCount = random.nextInt(0, 200);
        for (int i = 0; i < cardCount; i++) {
            cards.add(random.nextInt(4) == 0 ? Made.card("c" + i, "go") : Made.card("c" + i));
        }
        Map<ExerciseId, Integer> places = new HashMap<>();
        exercises.forEach(exercise -> places.put(exercise.id(), random.nextInt(topics)));
        return new PlannableExercises(exercises, cards, places);
    }

    static StudyHistory nothingDone(LocalDate today) {
        return new StudyHistory(today, Map.of(), Map.of(), Map.of());
    }
}
