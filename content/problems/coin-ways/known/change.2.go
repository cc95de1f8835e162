func countWays(coins []int, amount int) int {
	return int(change(amount, coins))
}
