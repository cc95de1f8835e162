package solution

// Wrong: moves on to the next power of two one number too late, so it overcounts at 2, 4, 8, and so
// on.
func countBits(n int) []int {
	counts := make([]int, n+1)
	power := 1
	for i := 1; i <= n; i++ {
		if i > 2*power {
			power *= 2
		}
		counts[i] = counts[i-power] + 1
	}
	return counts
}
