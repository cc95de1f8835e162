class Solution {
public:
    bool canJump(vector<int>& nums) {
        cache.assign(nums.size(), nullopt);
        return reachesEnd(nums, 0);
    }

private:
    vector<optional<bool>> cache;

    // Whether you can get from index i to the last index.
    bool reachesEnd(const vector<int>& nums, int i) {
        int last = ssize(nums) - 1;
        if (i == last) {
            return true;
        }
        if (cache[i].has_value()) {
            return *cache[i];
        }
        bool reaches = false;
        for (int j = i + 1; j <= min(i + nums[i], last); j++) {
            if (reachesEnd(nums, j)) {
                reaches = true;
                break;
            }
        }
        cache[i] = reaches;
        return reaches;
    }
};
