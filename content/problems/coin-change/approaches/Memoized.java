class Solution {
    private static final int UNPAYABLE = 1_000_000_000; // more coins than any amount needs

    private Integer[] cache;

    int coinChange(int[] coins, int amount) {
        cache = new Integer[amount + 1];
        int answer = fewest(coins, amount);
        return answer == UNPAYABLE ? -1 : answer;
    }

    private int fewest(int[] coins, int rest) {
        if (rest == 0) {
            return 0;
        }
        if (cache[rest] != null) {
            return cache[rest];
        }
        int best = UNPAYABLE;
        for (int coin : coins) {
            if (coin <= rest) {
                best = Math.min(best, 1 + fewest(coins, rest - coin));
            }
        }
        cache[rest] = best;
        return best;
    }
}
