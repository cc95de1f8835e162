package solution

// Follow-up: scans the array from its end.
func search(nums []int, target int) int {
	i := len(nums) - 1
	for i >= 0 && nums[i] != target {
		i--
	}
	return i
}
