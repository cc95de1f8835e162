import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

// Wrong: counts a repeated number only once.
class MedianFinder {
    private final TreeSet<Integer> nums = new TreeSet<>();

    void addNum(int num) {
        nums.add(num);
    }

    double findMedian() {
        List<Integer> sorted = new ArrayList<>(nums);
        int middle = sorted.size() / 2;
        return sorted.size() % 2 == 1
                ? sorted.get(middle)
                : (sorted.get(middle - 1) + sorted.get(middle)) / 2.0;
    }
}
