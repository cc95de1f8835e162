package solution

func rob(nums []int) int64 {
	best := make([]int64, len(nums)+1) // best[i]: the best total for the first i houses
	best[1] = int64(nums[0])
	for i := 2; i <= len(nums); i++ {
		best[i] = max(best[i-1], best[i-2]+int64(nums[i-1]))
	}
	return best[len(nums)]
}
