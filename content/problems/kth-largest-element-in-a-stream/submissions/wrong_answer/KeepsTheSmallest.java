import java.util.Collections;
import java.util.PriorityQueue;

// Wrong: returns the `k`-th smallest value instead of the `k`-th largest.
class KthLargest {
    private final int k;
    private final PriorityQueue<Integer> heap = new PriorityQueue<>(Collections.reverseOrder());

    KthLargest(int k, int[] nums) {
        this.k = k;
        for (int num : nums) {
            add(num);
        }
    }

    int add(int val) {
        heap.add(val);
        if (heap.size() > k) {
            heap.remove();
        }
        return heap.element();
    }
}
