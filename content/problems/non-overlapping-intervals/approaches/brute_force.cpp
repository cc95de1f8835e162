class Solution {
public:
    int eraseOverlapIntervals(vector<vector<int>>& intervals) {
        vector<vector<int>> kept;
        return fewestRemoved(intervals, 0, kept);
    }

private:
    static int fewestRemoved(
            const vector<vector<int>>& intervals, int i, vector<vector<int>>& kept) {
        if (i == ssize(intervals)) {
            return 0;
        }
        int start = intervals[i][0];
        int end = intervals[i][1];
        auto overlaps = [&](const auto& other) { return start < other[1] && other[0] < end; };
        int fewest = 1 + fewestRemoved(intervals, i + 1, kept);
        if (ranges::none_of(kept, overlaps)) {
            kept.push_back(intervals[i]);
            fewest = min(fewest, fewestRemoved(intervals, i + 1, kept));
            kept.pop_back();
        }
        return fewest;
    }
};
