class Solution {
public:
    vector<vector<int>> merge(vector<vector<int>>& intervals) {
        vector<vector<int>> remaining = intervals;
        vector<vector<int>> merged;
        while (!remaining.empty()) {
            int start = remaining.back()[0];
            int end = remaining.back()[1];
            remaining.pop_back();
            int i = 0;
            while (i < ssize(remaining)) {
                int otherStart = remaining[i][0];
                int otherEnd = remaining[i][1];
                if (otherStart <= end && start <= otherEnd) {
                    start = min(start, otherStart);
                    end = max(end, otherEnd);
                    remaining.erase(remaining.begin() + i);
                    i = 0; // the larger interval may now reach others
                } else {
                    i++;
                }
            }
            merged.push_back({start, end});
        }
        return merged;
    }
};
