import java.util.TreeSet;

// Wrong: counts equal values only once.
class KthLargest {
    private final int k;
    private final TreeSet<Integer> largest = new TreeSet<>();

    KthLargest(int k, int[] nums) {
        this.k = k;
        for (int num : nums) {
            add(num);
        }
    }

    int add(int val) {
        largest.add(val);
        if (largest.size() > k) {
            largest.removeFirst();
        }
        return largest.getFirst();
    }
}
