package solution

func numDecodings(s string) int {
	n := len(s)
	// ways[i]: the number of ways to decode s[i:].
	// An entry can overflow, but only if the result doesn't depend on it.
	ways := make([]int, n+1)
	ways[n] = 1
	for i := n - 1; i >= 0; i-- {
		if s[i] == '0' {
			continue
		}
		ways[i] = ways[i+1]
		if i+1 < n && s[i:i+2] <= "26" { // two digits compare like their number
			ways[i] += ways[i+2]
		}
	}
	return ways[0]
}
