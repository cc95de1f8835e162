class Solution {
public:
    vector<vector<int>> intervalIntersection(
        vector<vector<int>>& firstList, vector<vector<int>>& secondList) {
        vector<vector<int>> shared;
        int i = 0;
        int j = 0;
        while (i < ssize(firstList) && j < ssize(secondList)) {
            int start = max(firstList[i][0], secondList[j][0]);
            int end = min(firstList[i][1], secondList[j][1]);
            if (start <= end) {
                shared.push_back({start, end});
            }
            if (firstList[i][1] == end) { // drop the interval that ends first
                i++;
            } else {
                j++;
            }
        }
        return shared;
    }
};
