package solution

func coinChange(coins []int, amount int) int {
	unpayable := amount + 1 // more coins than any amount needs
	cache := map[int]int{}

	var fewest func(rest int) int
	fewest = func(rest int) int {
		if rest == 0 {
			return 0
		}
		if best, ok := cache[rest]; ok {
			return best
		}
		best := unpayable
		for _, coin := range coins {
			if coin <= rest {
				best = min(best, 1+fewest(rest-coin))
			}
		}
		cache[rest] = best
		return best
	}

	answer := fewest(amount)
	if answer == unpayable {
		return -1
	}
	return answer
}
