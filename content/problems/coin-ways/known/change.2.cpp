struct ForOnsite {
    int countWays(vector<int>& coins, int amount) {
        return Solution().change(amount, coins);
    }
};
