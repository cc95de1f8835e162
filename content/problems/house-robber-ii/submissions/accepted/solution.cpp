class Solution {
public:
    int rob(vector<int>& nums) {
        int n = nums.size();
        return n == 1 ? nums[0] : max(line(nums, 0, n - 1), line(nums, 1, n));
    }

private:
    // The best total for the houses from `start` to `end - 1`, if they stood in a line.
    static int line(const vector<int>& nums, int start, int end) {
        int previous = 0; // best total without the last house
        int best = 0; // best total so far
        for (int i = start; i < end; i++) {
            int robbed = previous + nums[i];
            previous = best;
            best = max(best, robbed);
        }
        return best;
    }
};
