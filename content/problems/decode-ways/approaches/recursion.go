package solution

func numDecodings(s string) int {
	// The number of ways to decode s[i:].
	var ways func(i int) int
	ways = func(i int) int {
		if i == len(s) {
			return 1
		}
		if s[i] == '0' {
			return 0
		}
		count := ways(i + 1)
		if i+1 < len(s) && s[i:i+2] <= "26" { // two digits compare like their number
			count += ways(i + 2)
		}
		return count
	}

	return ways(0)
}
