import java.util.Arrays;

// Wrong: computes twice the answer in a 32-bit integer, which can overflow.
class Solution {
    int singleNumber(int[] nums) {
        return (3 * Arrays.stream(nums).distinct().sum() - Arrays.stream(nums).sum()) / 2;
    }
}
