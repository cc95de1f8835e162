package solution

func maxMatchingSum(first string, second string) int {
	n := len(second)
	previous := make([]int, n+1)
	for _, digit := range []byte(first) {
		current := make([]int, n+1)
		for j := 1; j <= n; j++ {
			if digit == second[j-1] { // keep both
				current[j] = previous[j-1] + int(digit-'0')
			} else { // delete one
				current[j] = max(previous[j], current[j-1])
			}
		}
		previous = current
	}
	return previous[n]
}
