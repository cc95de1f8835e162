package solution

import (
	"reflect"
	"sort"
)

// Wrong: stops at the first candidate that's too large, although the candidates aren't sorted.
func combinationSum2(candidates []int, target int) [][]int {
	combinations := [][]int{}
	var extend func(chosen []int, start, left int)
	extend = func(chosen []int, start, left int) {
		if left == 0 {
			found := append([]int(nil), chosen...)
			sort.Ints(found)
			for _, known := range combinations {
				if reflect.DeepEqual(known, found) {
					return
				}
			}
			combinations = append(combinations, found)
			return
		}
		for i := start; i < len(candidates) && candidates[i] <= left; i++ {
			extend(append(chosen, candidates[i]), i+1, left-candidates[i])
		}
	}
	extend(nil, 0, target)
	return combinations
}
