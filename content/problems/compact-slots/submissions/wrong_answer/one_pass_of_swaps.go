package solution

// Wrong: makes a single pass of adjacent swaps, which moves only one zero to the end.
func moveZeroes(nums []int) {
	for i := 0; i+1 < len(nums); i++ {
		if nums[i] == 0 {
			nums[i], nums[i+1] = nums[i+1], nums[i]
		}
	}
}
