class Solution {
public:
    vector<vector<int>> insert(vector<vector<int>>& intervals, vector<int>& newInterval) {
        vector<vector<int>> result = intervals;
        result.insert(ranges::upper_bound(result, newInterval), newInterval);
        int i = 1;
        while (i < ssize(result)) {
            if (result[i][0] <= result[i - 1][1]) {
                result[i - 1][1] = max(result[i - 1][1], result[i][1]);
                result.erase(result.begin() + i);
                i = 1; // start over
            } else {
                i++;
            }
        }
        return result;
    }
};
