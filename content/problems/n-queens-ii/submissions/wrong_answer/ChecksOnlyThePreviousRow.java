// Wrong: only checks for diagonal attacks between adjacent rows.
class Solution {
    int totalNQueens(int n) {
        return count((1 << n) - 1, 0, 0);
    }

    private int count(int columns, int left, int right) {
        if (columns == 0) {
            return 1;
        }
        int total = 0;
        int safe = columns & ~(left | right);
        while (safe != 0) {
            int queen = Integer.lowestOneBit(safe);
            safe ^= queen;
            total += count(columns ^ queen, queen << 1, queen >> 1);
        }
        return total;
    }
}
