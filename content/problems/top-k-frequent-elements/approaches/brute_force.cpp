class Solution {
public:
    vector<int> topKFrequent(vector<int>& nums, int k) {
        unordered_map<int, int> counts;
        for (int num : nums) {
            if (!counts.contains(num)) {
                counts[num] = ranges::count(nums, num); // a full scan for each value
            }
        }
        auto lessFrequent = [](const auto& a, const auto& b) { return a.second < b.second; };
        vector<int> top;
        while (ssize(top) < k) {
            auto best = max_element(counts.begin(), counts.end(), lessFrequent);
            top.push_back(best->first);
            counts.erase(best);
        }
        return top;
    }
};
