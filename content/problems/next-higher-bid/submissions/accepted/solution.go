package solution

import "slices"

func nextHigher(bids []int) []int {
	result := slices.Repeat([]int{-1}, len(bids))
	var waiting []int
	for i, bid := range bids {
		for len(waiting) > 0 && bids[waiting[len(waiting)-1]] < bid {
			result[waiting[len(waiting)-1]] = bid
			waiting = waiting[:len(waiting)-1]
		}
		waiting = append(waiting, i)
	}
	return result
}
