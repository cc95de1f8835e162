class ForOnsite {
    int countWays(int[] coins, int amount) {
        return (int) new Solution().change(amount, coins);
    }
}
