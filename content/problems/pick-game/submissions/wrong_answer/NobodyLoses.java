// Wrong: declares a winner even when the numbers run out before the sum reaches `desiredTotal`.
class Solution {
    boolean canIWin(int maxChoosableInteger, int desiredTotal) {
        return wins(0, desiredTotal, maxChoosableInteger, new Boolean[1 << maxChoosableInteger]);
    }

    private static boolean wins(int picked, int missing, int maxChoosableInteger, Boolean[] known) {
        if (known[picked] != null) {
            return known[picked];
        }
        boolean won = false;
        for (int pick = 1; pick <= maxChoosableInteger && !won; pick++) {
            int bit = 1 << (pick - 1);
            won =
                    (picked & bit) == 0
                            && (pick >= missing
                                    || !wins(
                                            picked | bit,
                                            missing - pick,
                                            maxChoosableInteger,
                                            known));
        }
        known[picked] = won;
        return won;
    }
}
