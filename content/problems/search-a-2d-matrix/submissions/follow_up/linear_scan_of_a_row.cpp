// Follow-up: finds the row by binary search, but then scans it.
class Solution {
public:
    bool searchMatrix(vector<vector<int>>& matrix, int target) {
        auto row = ranges::partition_point(matrix, [&](auto& each) { return each.back() < target; });
        return row != matrix.end() && ranges::find(*row, target) != row->end();
    }
};
