// Wrong: picks the first and last stored values half as often as the others.
import java.util.*;

class RandomizedSet {
    private final List<Integer> values = new ArrayList<>();
    private final Map<Integer, Integer> indices = new HashMap<>();
    private final Random random = new Random();

    boolean insert(int val) {
        if (indices.containsKey(val)) {
            return false;
        }
        indices.put(val, values.size());
        values.add(val);
        return true;
    }

    boolean remove(int val) {
        if (!indices.containsKey(val)) {
            return false;
        }
        int gap = indices.get(val);
        int last = values.getLast();
        values.set(gap, last);
        indices.put(last, gap);
        values.removeLast();
        indices.remove(val);
        return true;
    }

    int getRandom() {
        return values.get(Math.round(random.nextFloat() * (values.size() - 1)));
    }
}
