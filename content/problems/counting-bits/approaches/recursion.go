package solution

func countBits(n int) []int {
	counts := make([]int, n+1)
	for i := range counts {
		counts[i] = count(i)
	}
	return counts
}

// count returns the number of 1 bits in i.
func count(i int) int {
	if i == 0 {
		return 0
	}
	return count(i>>1) + (i & 1)
}
