// Wrong: moves the pointer at the taller wall, although the shorter wall limits the water.
class Solution {
    long maxArea(int[] heights) {
        long most = 0;
        int left = 0;
        int right = heights.length - 1;
        while (left < right) {
            long height = Math.min(heights[left], heights[right]);
            most = Math.max(most, height * (right - left));
            if (heights[left] > heights[right]) {
                left++;
            } else {
                right--;
            }
        }
        return most;
    }
}
