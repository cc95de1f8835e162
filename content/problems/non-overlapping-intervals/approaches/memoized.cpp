class Solution {
public:
    int eraseOverlapIntervals(vector<vector<int>>& intervals) {
        sort(intervals.begin(), intervals.end()); // by start
        vector<optional<int>> cache(intervals.size());
        return intervals.size() - mostKept(intervals, 0, cache);
    }

private:
    // The maximum number of intervals you can keep from index i on.
    static int mostKept(const vector<vector<int>>& intervals, int i, vector<optional<int>>& cache) {
        if (i == ssize(intervals)) {
            return 0;
        }
        if (!cache[i].has_value()) {
            int end = intervals[i][1];
            auto startOf = [](const vector<int>& interval) { return interval[0]; };
            int following = ranges::lower_bound(intervals, end, {}, startOf) - intervals.begin();
            int ifSkipped = mostKept(intervals, i + 1, cache);
            int ifKept = 1 + mostKept(intervals, following, cache);
            cache[i] = max(ifSkipped, ifKept);
        }
        return *cache[i];
    }
};
