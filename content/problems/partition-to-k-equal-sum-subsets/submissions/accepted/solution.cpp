class Solution {
public:
    bool canPartitionKSubsets(vector<int>& nums, int k) {
        int total = accumulate(nums.begin(), nums.end(), 0);
        if (total % k != 0) {
            return false;
        }
        int target = total / k;
        int subsets = 1 << nums.size();
        vector<bool> reachable(subsets);
        vector<int> filled(subsets); // the sum of the unfinished group
        reachable[0] = true;
        for (int used = 0; used < subsets; used++) {
            if (!reachable[used]) {
                continue;
            }
            for (int i = 0; i < ssize(nums); i++) {
                int next = used | (1 << i);
                if (!reachable[next] && filled[used] + nums[i] <= target) {
                    reachable[next] = true;
                    filled[next] = (filled[used] + nums[i]) % target;
                }
            }
        }
        return reachable.back();
    }
};
