package solution

// Wrong: only tracks the two largest values, so it loses the maximum after both leave the window.
func maxSlidingWindow(nums []int, k int) []int {
	maximums := []int{}
	first, second := -1, -1 // places
	for i, offset := range nums {
		if first == i-k {
			first, second = second, -1
		}
		switch {
		case first < 0 || offset >= nums[first]:
			first, second = i, -1
		case second < 0 || offset >= nums[second]:
			second = i
		}
		if i >= k-1 {
			maximums = append(maximums, nums[first])
		}
	}
	return maximums
}
