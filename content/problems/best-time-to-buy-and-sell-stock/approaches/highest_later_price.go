package solution

import "slices"

func maxProfit(prices []int) int {
	highest := slices.Clone(prices) // highest[day]: the highest price from that day on
	for day := len(prices) - 2; day >= 0; day-- {
		highest[day] = max(prices[day], highest[day+1])
	}
	best := 0
	for day, price := range prices {
		best = max(best, highest[day]-price)
	}
	return best
}
