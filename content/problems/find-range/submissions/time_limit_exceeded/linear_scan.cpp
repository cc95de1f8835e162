// Too slow: scans from both ends for each target.
class Solution {
public:
    vector<int> searchRange(vector<int>& nums, int target) {
        auto first = find(nums.begin(), nums.end(), target);
        if (first == nums.end()) return {-1, -1};
        auto last = find(nums.rbegin(), nums.rend(), target);
        return {int(first - nums.begin()), int(nums.rend() - last) - 1};
    }
};
