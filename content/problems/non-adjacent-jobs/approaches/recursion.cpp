class Solution {
public:
    long long rob(vector<int>& nums) {
        return best(nums, nums.size());
    }

private:
    // The best total for the first i houses.
    static long long best(const vector<int>& nums, int i) {
        if (i <= 0) {
            return 0;
        }
        return max(best(nums, i - 1), best(nums, i - 2) + nums[i - 1]);
    }
};
