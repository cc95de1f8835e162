class Solution {
public:
    int nQueens(int n, vector<vector<int>>& blocked) {
        vector<int> open(n, (1 << n) - 1); // bitmask of each row's columns that aren't blocked
        for (const auto& square : blocked) {
            open[square[0]] -= 1 << square[1];
        }
        return placements(open, 0, 0, 0, 0);
    }

private:
    // Counts the ways to fill `row` and all rows below it. The masks are the columns attacked
    // from straight above, and along the diagonals that go down to the left and to the right.
    static int placements(const vector<int>& open, int row, int down, int left, int right) {
        if (row == ssize(open)) {
            return 1;
        }
        int count = 0;
        int free = open[row] & ~(down | left | right);
        while (free != 0) {
            int queen = free & -free; // the lowest set bit
            free -= queen;
            count +=
                placements(open, row + 1, down | queen, (left | queen) >> 1, (right | queen) << 1);
        }
        return count;
    }
};
