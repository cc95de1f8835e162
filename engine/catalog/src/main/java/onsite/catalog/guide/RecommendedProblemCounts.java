package onsite.catalog.guide;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import onsite.exercise.Category;
import onsite.exercise.Difficulty;

/// How many problems the interview guide recommends solving.
///
/// @param problems the count per category; a category may be missing
/// @param percent each difficulty's share of all solved problems; adds up to 100
public record RecommendedProblemCounts(Map<Category, Integer> problems, Map<Difficulty, Integer> percent) {
    public RecommendedProblemCounts {
        problems = Collections.unmodifiableMap(copy(problems, Category.class));
        percent = Collections.unmodifiableMap(copy(percent, Difficulty.class));
        int sum = percent.values().stream().mapToInt(Integer::intValue).sum();
        if (sum != 100) {
            throw new IllegalArgumentException("the difficulties are " + sum + " %, not 100 %");
        }
    }

    private static <K extends Enum<K>> Map<K, Integer> copy(Map<K, Integer> map, Class<K> keys) {
        Map<K, Integer> copy = new EnumMap<>(keys);
        copy.putAll(map);
        return copy;
    }
}
