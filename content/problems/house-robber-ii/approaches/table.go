package solution

func rob(nums []int) int {
	n := len(nums)
	if n == 1 {
		return nums[0]
	}
	return max(line(nums, 0, n-1), line(nums, 1, n))
}

func line(nums []int, start, end int) int {
	best := make([]int, end+2) // best[i]: the best total of nums[i:end]
	for i := end - 1; i >= start; i-- {
		best[i] = max(best[i+1], nums[i]+best[i+2])
	}
	return best[start]
}
