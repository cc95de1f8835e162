package solution

import (
	"fmt"
	"maps"
	"slices"
)

func combinationSum(candidates []int, target int) [][]int {
	found := map[string][]int{} // a slice can't be a key, so its text is

	var extend func(sequence []int, left int)
	extend = func(sequence []int, left int) {
		if left == 0 {
			combination := slices.Sorted(slices.Values(sequence))
			found[fmt.Sprint(combination)] = combination
		} else if left > 0 {
			for _, candidate := range candidates {
				extend(append(sequence, candidate), left-candidate)
			}
		}
	}

	extend(nil, target)
	return slices.Collect(maps.Values(found))
}
