class Solution {
public:
    long long containerMostWater(vector<int>& heights) {
        long long most = 0;
        int left = 0;
        int right = heights.size() - 1;
        while (left < right) {
            long long height = min(heights[left], heights[right]);
            most = max(most, height * (right - left));
            if (heights[left] < heights[right]) {
                left++; // no narrower pair with this wall can hold more
            } else {
                right--;
            }
        }
        return most;
    }
};
