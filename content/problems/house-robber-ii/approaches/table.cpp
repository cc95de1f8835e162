class Solution {
public:
    int rob(vector<int>& nums) {
        int n = nums.size();
        return n == 1 ? nums[0] : max(line(nums, 0, n - 1), line(nums, 1, n));
    }

private:
    static int line(const vector<int>& nums, int start, int end) {
        vector<int> best(end + 2); // best[i]: the best total for the houses from i to end - 1
        for (int i = end - 1; i >= start; i--) {
            best[i] = max(best[i + 1], nums[i] + best[i + 2]);
        }
        return best[start];
    }
};
