const forOnsite = (known) => ({
    countWays: (coins, amount) => known("change", amount, coins),
});
