class Solution {
public:
    bool containsNearbyAlmostDuplicate(vector<int>& nums, int indexDiff, int valueDiff) {
        long long width = valueDiff + 1LL;
        // Rounds down, even for negative values.
        auto bucketOf = [&](int value) { return value / width - (value % width < 0 ? 1 : 0); };
        unordered_map<long long, long long> buckets;
        for (int i = 0; i < ssize(nums); i++) {
            long long bucket = bucketOf(nums[i]);
            auto below = buckets.find(bucket - 1);
            auto above = buckets.find(bucket + 1);
            if (buckets.contains(bucket)
                || (below != buckets.end() && nums[i] - below->second <= valueDiff)
                || (above != buckets.end() && above->second - nums[i] <= valueDiff)) {
                return true;
            }
            buckets[bucket] = nums[i];
            if (i >= indexDiff) {
                buckets.erase(bucketOf(nums[i - indexDiff]));
            }
        }
        return false;
    }
};
