package solution

// Wrong: rounds down instead of returning 0 when `target` plus the sum of `nums` is odd.
func findTargetSumWays(nums []int, target int) int {
	twice := target
	for _, num := range nums {
		twice += num
	}
	if twice < 0 {
		return 0
	}
	ways := make([]int, twice/2+1)
	ways[0] = 1
	for _, num := range nums {
		for sum := twice / 2; sum >= num; sum-- {
			ways[sum] += ways[sum-num]
		}
	}
	return ways[twice/2]
}
