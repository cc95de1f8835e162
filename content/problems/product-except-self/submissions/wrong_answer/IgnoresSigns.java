import java.util.Arrays;

// Wrong: gives every result the sign of the whole array's product, including the element it should
// leave out.
class Solution {
    long[] productExceptSelf(int[] nums) {
        long[] products = new long[nums.length];
        Arrays.fill(products, 1);
        long before = 1;
        for (int i = 0; i < nums.length; i++) {
            products[i] = before;
            before *= Math.abs(nums[i]);
        }
        long after = 1;
        for (int i = nums.length - 1; i >= 0; i--) {
            products[i] *= after;
            after *= Math.abs(nums[i]);
        }
        long negative = Arrays.stream(nums).filter(num -> num < 0).count();
        for (int i = 0; i < nums.length && negative % 2 == 1; i++) {
            products[i] = -products[i];
        }
        return products;
    }
}
