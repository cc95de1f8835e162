import java.util.Arrays;

class Solution {
    private record Products(int smallest, int largest) {}

    int maxProduct(int[] nums) {
        // endingAt[i]: the smallest and the largest product of a subarray that ends at index i
        Products[] endingAt = new Products[nums.length];
        endingAt[0] = new Products(nums[0], nums[0]);
        for (int i = 1; i < nums.length; i++) {
            int one = endingAt[i - 1].smallest() * nums[i];
            int other = endingAt[i - 1].largest() * nums[i];
            int smallest = Math.min(nums[i], Math.min(one, other));
            int largest = Math.max(nums[i], Math.max(one, other));
            endingAt[i] = new Products(smallest, largest);
        }
        return Arrays.stream(endingAt).mapToInt(Products::largest).max().orElseThrow();
    }
}
