class Solution {
public:
    long long maxArea(vector<int>& height) {
        long long most = 0;
        for (int right = 0; right < ssize(height); right++) {
            for (int left = 0; left < right; left++) {
                long long lower = min(height[left], height[right]);
                most = max(most, lower * (right - left));
            }
        }
        return most;
    }
};
