class Solution {
    private record Products(int smallest, int largest) {}

    private Products[] cache;

    int maxProduct(int[] nums) {
        cache = new Products[nums.length];
        int best = nums[0];
        for (int i = 0; i < nums.length; i++) {
            best = Math.max(best, endingAt(nums, i).largest());
        }
        return best;
    }

    /// The smallest and the largest product of a subarray that ends at index i.
    private Products endingAt(int[] nums, int i) {
        if (i == 0) {
            return new Products(nums[0], nums[0]);
        }
        if (cache[i] == null) {
            Products previous = endingAt(nums, i - 1);
            int one = previous.smallest() * nums[i];
            int other = previous.largest() * nums[i];
            int smallest = Math.min(nums[i], Math.min(one, other));
            int largest = Math.max(nums[i], Math.max(one, other));
            cache[i] = new Products(smallest, largest);
        }
        return cache[i];
    }
}
