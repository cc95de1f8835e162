// Wrong: subtracts the sum of 1 to n from the total, which assumes that the duplicate appears
// exactly twice.
class Solution {
    int findDuplicate(int[] nums) {
        long sum = 0;
        for (int num : nums) {
            sum += num;
        }
        long n = nums.length - 1;
        return (int) (sum - n * (n + 1) / 2);
    }
}
