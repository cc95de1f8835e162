// Follow-up: keeps the k largest values in order, and walks to the place of each new one.
class KthLargest {
    private final int[] largest;

    KthLargest(int k, int[] nums) {
        largest = new int[k];
        Arrays.fill(largest, Integer.MIN_VALUE);
        Arrays.sort(nums);
        int kept = Math.min(k, nums.length);
        System.arraycopy(nums, nums.length - kept, largest, k - kept, kept);
    }

    int add(int val) {
        if (val > largest[0]) {
            int i = 0;
            for (; i + 1 < largest.length && largest[i + 1] < val; i++) {
                largest[i] = largest[i + 1];
            }
            largest[i] = val;
        }
        return largest[0];
    }
}
