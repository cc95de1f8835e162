const forOnsite = (known) => ({
    countWays: (coins, amount) => known("change", amount, coins) % 1_000_000_007,
});
