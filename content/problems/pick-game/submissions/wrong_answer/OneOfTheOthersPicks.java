// Wrong: checks whether the first player can win against some reply instead of every reply.
class Solution {
    boolean canIWin(int maxChoosableInteger, int desiredTotal) {
        return maxChoosableInteger * (maxChoosableInteger + 1) / 2 >= desiredTotal
                && helps(0, desiredTotal, maxChoosableInteger, true);
    }

    private static boolean helps(int picked, int missing, int maxChoosableInteger, boolean mine) {
        if (missing <= 0) {
            return !mine;
        }
        for (int pick = 1; pick <= maxChoosableInteger; pick++) {
            int bit = 1 << (pick - 1);
            if ((picked & bit) == 0
                    && helps(picked | bit, missing - pick, maxChoosableInteger, !mine)) {
                return true;
            }
        }
        return false;
    }
}
