package solution

// Wrong: never uses a coin that equals the remaining amount, so it finds no combination for any
// positive amount.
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
