class Solution {
public:
    vector<int> topKFrequent(vector<int>& nums, int k) {
        unordered_map<int, int> counts;
        for (int num : nums) {
            counts[num]++;
        }
        auto moreFrequent = [&](int a, int b) { return counts[a] > counts[b]; };
        priority_queue<int, vector<int>, decltype(moreFrequent)> best(moreFrequent);
        for (auto [num, count] : counts) {
            best.push(num);
            if (ssize(best) > k) {
                best.pop(); // the least frequent one
            }
        }
        vector<int> top;
        while (!best.empty()) {
            top.push_back(best.top());
            best.pop();
        }
        return top;
    }
};
