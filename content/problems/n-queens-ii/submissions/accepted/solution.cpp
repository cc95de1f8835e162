class Solution {
public:
    int totalNQueens(int n) {
        return count((1 << n) - 1, 0, 0);
    }

private:
    static int count(int columns, int left, int right) {
        if (columns == 0) {
            return 1;
        }
        int total = 0;
        int safe = columns & ~(left | right);
        while (safe != 0) {
            int queen = safe & -safe; // the lowest set bit
            safe ^= queen;
            total += count(columns ^ queen, (left | queen) << 1, (right | queen) >> 1);
        }
        return total;
    }
};
