package solution

// Wrong: only counts the lowest bit.
func hammingWeight(n int64) int {
	count := 0
	for i := 0; i < 64; i++ {
		if n&(1<<i) == 1 {
			count++
		}
	}
	return count
}
