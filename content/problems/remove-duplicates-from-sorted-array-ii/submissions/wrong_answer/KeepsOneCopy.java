// Wrong: keeps only one copy of each value after the first two positions.
class Solution {
    int removeDuplicates(int[] nums) {
        int kept = 0;
        for (int value : nums) {
            if (kept < 2 || value != nums[kept - 1]) {
                nums[kept] = value;
                kept++;
            }
        }
        return kept;
    }
}
