package solution

func maxSubArray(nums []int) int64 {
	best := int64(nums[0])
	for start := range nums {
		total := int64(0)
		for end := start; end < len(nums); end++ {
			total += int64(nums[end])
			best = max(best, total)
		}
	}
	return best
}
