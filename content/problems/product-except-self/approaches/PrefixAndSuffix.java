class Solution {
    long[] productExceptSelf(int[] nums) {
        int n = nums.length;
        long[] before = new long[n];
        before[0] = 1;
        for (int i = 1; i < n; i++) {
            before[i] = before[i - 1] * nums[i - 1];
        }
        long[] after = new long[n];
        after[n - 1] = 1;
        for (int i = n - 2; i >= 0; i--) {
            after[i] = after[i + 1] * nums[i + 1];
        }
        long[] products = new long[n];
        for (int i = 0; i < n; i++) {
            products[i] = before[i] * after[i];
        }
        return products;
    }
}
