package solution

func countBits(n int) []int {
	counts := make([]int, n+1)
	for i := range counts {
		for rest := i; rest > 0; rest >>= 1 {
			counts[i] += rest & 1
		}
	}
	return counts
}
