class Solution {
public:
    long long trap(vector<int>& height) {
        long long water = 0;
        int wall = 0; // highest column passed so far; at least one remaining column is as high
        int left = 0;
        int right = ssize(height) - 1;
        while (left < right) {
            int settled = height[left] < height[right] ? height[left++] : height[right--];
            wall = max(wall, settled);
            water += wall - settled;
        }
        return water;
    }
};
