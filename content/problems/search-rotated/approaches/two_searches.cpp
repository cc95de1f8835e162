class Solution {
public:
    int search(vector<int>& nums, int target) {
        int low = 0;
        int high = nums.size();
        while (low < high) {
            int mid = low + (high - low) / 2;
            if (nums[mid] > nums.back()) {
                low = mid + 1;
            } else {
                high = mid;
            }
        }
        auto boundary = nums.begin() + low; // the position of the minimum

        bool inFirstPart = !nums.empty() && target > nums.back();
        auto start = inFirstPart ? nums.begin() : boundary;
        auto end = inFirstPart ? boundary : nums.end();
        auto at = lower_bound(start, end, target);
        return at != end && *at == target ? at - nums.begin() : -1;
    }
};
