class Solution {
public:
    vector<vector<int>> merge(vector<vector<int>>& intervals) {
        int last = 0;
        unordered_map<int, int> change; // stored sparsely: a billion entries don't fit in memory
        unordered_set<int> starts;
        for (const auto& interval : intervals) {
            int start = interval[0];
            int end = interval[1];
            last = max(last, end);
            change[start]++;
            change[end]--;
            starts.insert(start); // in an interval such as [5, 5], +1 and -1 cancel out
        }

        vector<vector<int>> merged;
        int active = 0;
        for (int point = 0; point <= last; point++) {
            if (active > 0) {
                merged.back()[1] = point;
            } else if (starts.contains(point)) {
                merged.push_back({point, point});
            }
            if (change.contains(point)) { // [] alone would add an entry for every point
                active += change[point];
            }
        }
        return merged;
    }
};
