// Wrong: follows only one cycle of moves, so it misses positions when `k` and the length share a
// factor.
class Solution {
    void rotate(int[] nums, int k) {
        int index = 0;
        int carried = nums[0];
        for (int moved = 0; moved < nums.length; moved++) {
            index = (index + k) % nums.length;
            int displaced = nums[index];
            nums[index] = carried;
            carried = displaced;
        }
    }
}
