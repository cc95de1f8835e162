func countWays(coins []int, amount int) int {
	return int(change(amount, coins) % 1_000_000_007)
}
