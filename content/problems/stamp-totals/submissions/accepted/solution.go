package solution

func countTotals(stamps []int) int {
	sum := 0
	for _, stamp := range stamps {
		sum += stamp
	}
	reachable := make([]bool, sum+1)
	reachable[0] = true
	for _, stamp := range stamps {
		for total := sum; total >= stamp; total-- { // downward: each stamp once
			reachable[total] = reachable[total] || reachable[total-stamp]
		}
	}
	count := 0
	for total := 1; total <= sum; total++ {
		if reachable[total] {
			count++
		}
	}
	return count
}
