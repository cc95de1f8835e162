package solution

// Wrong: swaps a 2 to the back, then moves on without checking the value it swapped in.
func sortColors(nums []int) {
	low, high := 0, len(nums)
	for next := 0; next < high; next++ {
		if nums[next] == 0 {
			nums[low], nums[next] = nums[next], nums[low]
			low++
		} else if nums[next] == 2 {
			high--
			nums[next], nums[high] = nums[high], nums[next]
		}
	}
}
