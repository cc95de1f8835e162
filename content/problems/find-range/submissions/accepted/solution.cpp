class Solution {
public:
    vector<int> searchRange(vector<int>& nums, int target) {
        int first = start(nums, target);
        int last = start(nums, target + 1LL) - 1;
        return first <= last ? vector{first, last} : vector{-1, -1};
    }

private:
    // Binary search: the first index whose value is at least x, or the length if there is none.
    static int start(const vector<int>& nums, long long x) {
        int low = 0;
        int high = ssize(nums);
        while (low < high) {
            int mid = low + (high - low) / 2;
            if (nums[mid] < x) {
                low = mid + 1;
            } else {
                high = mid;
            }
        }
        return low;
    }
};
