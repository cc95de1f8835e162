package solution

import (
	"cmp"
	"slices"
)

func insert(intervals [][]int, newInterval []int) [][]int {
	all := append(slices.Clone(intervals), newInterval)
	slices.SortFunc(all, func(a, b []int) int { return cmp.Compare(a[0], b[0]) })

	var merged [][]int
	for _, interval := range all {
		start, end := interval[0], interval[1]
		if last := len(merged) - 1; last >= 0 && start <= merged[last][1] {
			merged[last][1] = max(merged[last][1], end)
		} else {
			merged = append(merged, []int{start, end})
		}
	}
	return merged
}
