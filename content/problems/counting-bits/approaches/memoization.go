package solution

func countBits(n int) []int {
	cache := map[int]int{}

	// The number of 1 bits in i.
	var count func(i int) int
	count = func(i int) int {
		if i == 0 {
			return 0
		}
		if _, ok := cache[i]; !ok {
			cache[i] = count(i>>1) + (i & 1)
		}
		return cache[i]
	}

	counts := make([]int, n+1)
	for i := range counts {
		counts[i] = count(i)
	}
	return counts
}
