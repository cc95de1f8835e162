import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

// Wrong: skips at most one repeated number per query, so it can return a duplicate.
class FirstUnique {
    private final Map<Integer, Integer> counts = new HashMap<>();
    private final Queue<Integer> candidates = new ArrayDeque<>();

    FirstUnique(int[] nums) {
        for (int value : nums) {
            add(value);
        }
    }

    int showFirstUnique() {
        if (!candidates.isEmpty() && counts.get(candidates.peek()) > 1) {
            candidates.remove();
        }
        return candidates.isEmpty() ? -1 : candidates.peek();
    }

    void add(int value) {
        counts.merge(value, 1, Integer::sum);
        candidates.add(value);
    }
}
