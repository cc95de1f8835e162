class Solution {
public:
    vector<vector<int>> mergeIntervals(vector<vector<int>>& windows) {
        sort(windows.begin(), windows.end()); // by start
        vector<vector<int>> merged;
        for (const auto& window : windows) {
            if (!merged.empty() && window[0] <= merged.back()[1]) {
                merged.back()[1] = max(merged.back()[1], window[1]);
            } else {
                merged.push_back(window);
            }
        }
        return merged;
    }
};
