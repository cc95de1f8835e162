package solution

import "sort"

// Wrong: greedily takes the largest number that fits, so it finds at most one combination.
func combinationSum2(candidates []int, target int) [][]int {
	sorted := append([]int(nil), candidates...)
	sort.Ints(sorted)
	chosen := []int{}
	for i := len(sorted) - 1; i >= 0; i-- {
		if sorted[i] <= target {
			chosen = append(chosen, sorted[i])
			target -= sorted[i]
		}
	}
	if target > 0 {
		return [][]int{}
	}
	for i, j := 0, len(chosen)-1; i < j; i, j = i+1, j-1 {
		chosen[i], chosen[j] = chosen[j], chosen[i]
	}
	return [][]int{chosen}
}
