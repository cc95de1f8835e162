package solution

// Wrong: swaps a larger value to the back, then moves on without checking the value it swapped in.
func partition(nums []int, pivot int) {
	smaller, larger := 0, len(nums)
	for next := 0; next < larger; next++ {
		if nums[next] < pivot {
			nums[smaller], nums[next] = nums[next], nums[smaller]
			smaller++
		} else if nums[next] > pivot {
			larger--
			nums[next], nums[larger] = nums[larger], nums[next]
		}
	}
}
