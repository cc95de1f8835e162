class Solution {
public:
    vector<int> maxSlidingWindow(vector<int>& nums, int k) {
        vector<int> maximums;
        deque<int> candidates; // monotonic queue: indices whose values decrease
        for (int i = 0; i < ssize(nums); i++) {
            while (!candidates.empty() && nums[candidates.back()] <= nums[i]) {
                candidates.pop_back(); // it's no larger, and leaves the window earlier
            }
            candidates.push_back(i);
            if (candidates.front() == i - k) {
                candidates.pop_front();
            }
            if (i >= k - 1) {
                maximums.push_back(nums[candidates.front()]);
            }
        }
        return maximums;
    }
};
