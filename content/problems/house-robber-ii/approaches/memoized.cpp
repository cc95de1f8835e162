class Solution {
public:
    int rob(vector<int>& nums) {
        int n = nums.size();
        return n == 1 ? nums[0] : max(best(nums, 0, n - 1), best(nums, 1, n));
    }

private:
    unordered_map<int, unordered_map<int, int>> cache; // cache[end][i]

    // The best total for the houses from `i` to `end - 1`, if they stood in a line.
    int best(const vector<int>& nums, int i, int end) {
        if (i >= end) {
            return 0;
        }
        if (!cache[end].contains(i)) {
            cache[end][i] = max(best(nums, i + 1, end), nums[i] + best(nums, i + 2, end));
        }
        return cache[end][i];
    }
};
