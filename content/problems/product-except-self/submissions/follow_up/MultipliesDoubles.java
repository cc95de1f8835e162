// Follow-up: multiplies doubles, as JavaScript does. Infinity times 0 is NaN.
class Solution {
    long[] productExceptSelf(int[] nums) {
        int n = nums.length;
        double[] lefts = new double[n];
        double left = 1;
        for (int i = 0; i < n; i++) {
            lefts[i] = left;
            left *= nums[i];
        }
        long[] products = new long[n];
        double right = 1;
        for (int i = n - 1; i >= 0; i--) {
            double product = lefts[i] * right;
            products[i] = Double.isNaN(product) ? -1 : (long) product;
            right *= nums[i];
        }
        return products;
    }
}
