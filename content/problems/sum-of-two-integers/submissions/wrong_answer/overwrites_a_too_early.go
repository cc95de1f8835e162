package solution

// Wrong: computes the carry from the updated partial sum instead of the previous one.
func getSum(a int, b int) int {
	for b != 0 {
		a ^= b
		b = (a & b) << 1
	}
	return a
}
