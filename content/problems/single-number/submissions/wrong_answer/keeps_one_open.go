package solution

// Wrong: tracks only one unpaired value at a time and ignores any others until it finds the second
// copy.
func singleNumber(nums []int) int {
	open := 0
	for _, num := range nums {
		switch open {
		case 0:
			open = num
		case num:
			open = 0
		}
	}
	return open
}
