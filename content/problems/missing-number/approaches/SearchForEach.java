class Solution {
    int missingNumber(int[] nums) {
        for (int number = 0; number < nums.length; number++) {
            if (!contains(nums, number)) { // scans the array
                return number;
            }
        }
        return nums.length;
    }

    private static boolean contains(int[] nums, int number) {
        for (int num : nums) {
            if (num == number) {
                return true;
            }
        }
        return false;
    }
}
