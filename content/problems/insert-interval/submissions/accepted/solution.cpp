class Solution {
public:
    vector<vector<int>> insertInterval(vector<vector<int>>& windows, vector<int>& added) {
        vector<vector<int>> merged;
        vector<vector<int>> after;
        int start = added[0];
        int end = added[1];
        for (const auto& window : windows) {
            if (window[1] < start) {
                merged.push_back(window);
            } else if (window[0] > end) {
                after.push_back(window);
            } else {
                start = min(start, window[0]);
                end = max(end, window[1]);
            }
        }
        merged.push_back({start, end});
        merged.insert(merged.end(), after.begin(), after.end());
        return merged;
    }
};
