class Solution {
public:
    vector<int> topKFrequent(vector<int>& nums, int k) {
        unordered_map<int, int> counts;
        for (int num : nums) {
            counts[num]++;
        }
        vector<vector<int>> buckets(nums.size() + 1);
        for (auto [num, count] : counts) {
            buckets[count].push_back(num);
        }
        vector<int> top;
        for (int count = nums.size(); count > 0; count--) {
            top.insert(top.end(), buckets[count].begin(), buckets[count].end());
        }
        top.resize(k);
        return top;
    }
};
