package solution

import "sort"

// Wrong: keeps one of two stones that have the same weight.
func lastStoneWeight(stones []int) int {
	for len(stones) > 1 {
		sort.Ints(stones)
		last := len(stones) - 1
		heaviest, second := stones[last], stones[last-1]
		stones = stones[:last]
		if heaviest > second {
			stones[last-1] = heaviest - second
		}
	}
	return stones[0]
}
