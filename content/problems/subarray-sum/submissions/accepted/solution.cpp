class Solution {
public:
    long long subarraySum(vector<int>& nums, int k) {
        unordered_map<long long, int> totals; // how often each prefix sum has occurred
        totals[0] = 1; // the empty prefix
        long long total = 0;
        long long count = 0;
        for (int num : nums) {
            total += num;
            if (auto found = totals.find(total - k); found != totals.end()) {
                count += found->second;
            }
            totals[total]++;
        }
        return count;
    }
};
