class Solution {
    int missingNumber(int[] nums) {
        boolean[] seen = new boolean[nums.length + 1];
        for (int number : nums) {
            seen[number] = true;
        }
        int missing = 0;
        while (seen[missing]) {
            missing++;
        }
        return missing;
    }
}
