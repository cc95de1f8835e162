import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

class MedianFinder {
    private final List<Integer> sorted = new ArrayList<>();

    void addNum(int num) {
        int at = Collections.binarySearch(sorted, num);
        if (at < 0) {
            at = -at - 1; // the insertion point
        }
        sorted.add(at, num);
    }

    double findMedian() {
        int n = sorted.size();
        // If n is odd, both indices are the same.
        return (sorted.get((n - 1) / 2) + sorted.get(n / 2)) / 2.0;
    }
}
