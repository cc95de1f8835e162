package solution

// Wrong: treats negative values as zeros.
func moveZeroes(nums []int) {
	write := 0
	for _, id := range nums {
		if id > 0 {
			nums[write] = id
			write++
		}
	}
	for ; write < len(nums); write++ {
		nums[write] = 0
	}
}
