package solution

// Wrong: carries into the tens digit, but no further.
func plusOne(digits []int) []int {
	last := len(digits) - 1
	digits[last]++
	if digits[last] < 10 {
		return digits
	}
	digits[last] = 0
	if last == 0 {
		return []int{1, 0}
	}
	digits[last-1]++
	return digits
}
