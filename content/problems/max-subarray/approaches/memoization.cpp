class Solution {
public:
    long long maxSubArray(vector<int>& nums) {
        cache.assign(nums.size(), nullopt);
        long long best = nums[0];
        for (int i = 0; i < ssize(nums); i++) {
            best = max(best, ending(nums, i));
        }
        return best;
    }

private:
    vector<optional<long long>> cache;

    // The largest sum of a subarray that ends at index i.
    long long ending(const vector<int>& nums, int i) {
        if (i == 0) {
            return nums[0];
        }
        if (!cache[i].has_value()) {
            cache[i] = max<long long>(nums[i], ending(nums, i - 1) + nums[i]);
        }
        return *cache[i];
    }
};
