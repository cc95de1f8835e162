package solution

// Wrong: starts one above each coin, so a coin never pays an amount on its own.
func countWays(coins []int, amount int) int {
	ways := make([]int, amount+1)
	ways[0] = 1
	for _, coin := range coins {
		for sum := coin + 1; sum <= amount; sum++ {
			ways[sum] = (ways[sum] + ways[sum-coin]) % 1_000_000_007
		}
	}
	return ways[amount]
}
