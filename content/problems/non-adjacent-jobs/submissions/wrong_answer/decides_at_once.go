package solution

// Wrong: greedily compares each house with the next one and never reconsiders.
func rob(nums []int) int64 {
	var total int64
	for i := 0; i < len(nums); i++ {
		if i+1 == len(nums) || nums[i] >= nums[i+1] {
			total += int64(nums[i])
			i++
		}
	}
	return total
}
