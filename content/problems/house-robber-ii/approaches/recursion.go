package solution

func rob(nums []int) int {
	// The best total of nums[i:end], if these houses stood in a line.
	var best func(i, end int) int
	best = func(i, end int) int {
		if i >= end {
			return 0
		}
		return max(best(i+1, end), nums[i]+best(i+2, end))
	}

	n := len(nums)
	if n == 1 {
		return nums[0]
	}
	return max(best(0, n-1), best(1, n))
}
