class Solution {
public:
    long long rob(vector<int>& nums) {
        vector<optional<long long>> cache(nums.size() + 1);
        return best(nums, nums.size(), cache);
    }

private:
    // The best total for the first i houses.
    static long long best(const vector<int>& nums, int i, vector<optional<long long>>& cache) {
        if (i <= 0) {
            return 0;
        }
        if (!cache[i].has_value()) {
            cache[i] = max(best(nums, i - 1, cache), best(nums, i - 2, cache) + nums[i - 1]);
        }
        return *cache[i];
    }
};
