class Solution {
public:
    bool canIWin(int maxChoosableInteger, int desiredTotal) {
        if (maxChoosableInteger * (maxChoosableInteger + 1) / 2 < desiredTotal) {
            return false; // all numbers together are too small
        }
        known.assign(1 << maxChoosableInteger, nullopt);
        return wins(0, desiredTotal, maxChoosableInteger);
    }

private:
    vector<optional<bool>> known; // results by bitmask, which also determines `missing`

    // Whether the next player can force a win. Bit k - 1 of `picked` is set if k is taken.
    bool wins(int picked, int missing, int largest) {
        if (known[picked].has_value()) {
            return *known[picked];
        }
        bool canWin = false;
        for (int pick = 1; pick <= largest && !canWin; pick++) {
            int bit = 1 << (pick - 1);
            if ((picked & bit) == 0) {
                canWin = pick >= missing || !wins(picked | bit, missing - pick, largest);
            }
        }
        known[picked] = canWin;
        return canWin;
    }
};
