package solution

// Wrong: includes the incomplete windows at the start.
func maxSlidingWindow(nums []int, k int) []int {
	maximums := []int{}
	candidates := []int{}
	for i, offset := range nums {
		for len(candidates) > 0 && nums[candidates[len(candidates)-1]] <= offset {
			candidates = candidates[:len(candidates)-1]
		}
		candidates = append(candidates, i)
		if candidates[0] <= i-k {
			candidates = candidates[1:]
		}
		maximums = append(maximums, nums[candidates[0]])
	}
	return maximums
}
