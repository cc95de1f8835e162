package solution

func uniquePaths(m int, n int) int {
	return binomial(m+n-2, m-1)
}

// binomial returns the number of ways to choose k of n items.
func binomial(n, k int) int {
	ways := 1
	for i := 1; i <= k; i++ {
		ways = ways * (n - k + i) / i // exact: the ways to choose i of n - k + i items
	}
	return ways
}
