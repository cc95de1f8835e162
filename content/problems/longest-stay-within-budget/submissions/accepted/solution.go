package solution

func longestStay(prices []int, budget int) int {
	left, total, best := 0, 0, 0
	for right, price := range prices {
		total += price
		for total > budget {
			total -= prices[left]
			left++
		}
		best = max(best, right-left+1)
	}
	return best
}
