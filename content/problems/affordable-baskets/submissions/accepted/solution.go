package solution

func affordableBaskets(prices []int, budget int) [][]int {
	var found [][]int
	var path []int
	var explore func(start, left int)
	explore = func(start, left int) {
		found = append(found, append([]int{}, path...))
		for i := start; i < len(prices); i++ {
			if prices[i] > left {
				continue // a later item may still fit
			}
			path = append(path, prices[i])
			explore(i+1, left-prices[i])
			path = path[:len(path)-1]
		}
	}
	explore(0, budget)
	return found
}
