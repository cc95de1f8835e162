// Wrong: compares indices by identity instead of by value, so it misses matches above index 127.
import java.util.*;

class SparseVector {
    private record Entry(Integer index, int value) {}

    private final List<Entry> entries = new ArrayList<>();

    SparseVector(int[] nums) {
        for (int i = 0; i < nums.length; i++) {
            if (nums[i] != 0) {
                entries.add(new Entry(i, nums[i]));
            }
        }
    }

    int dotProduct(SparseVector vec) {
        int total = 0;
        int i = 0;
        int j = 0;
        while (i < entries.size() && j < vec.entries.size()) {
            Entry mine = entries.get(i);
            Entry theirs = vec.entries.get(j);
            if (mine.index() == theirs.index()) {
                total += mine.value() * theirs.value();
                i++;
            } else if (mine.index() < theirs.index()) {
                i++;
            } else {
                j++;
            }
        }
        return total;
    }
}
