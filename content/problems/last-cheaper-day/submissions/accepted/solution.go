package solution

func lastCheaperDay(prices []int) []int {
	result := make([]int, len(prices))
	var candidates []int
	for day, price := range prices {
		for len(candidates) > 0 && prices[candidates[len(candidates)-1]] >= price {
			candidates = candidates[:len(candidates)-1]
		}
		result[day] = -1
		if len(candidates) > 0 {
			result[day] = candidates[len(candidates)-1]
		}
		candidates = append(candidates, day)
	}
	return result
}
