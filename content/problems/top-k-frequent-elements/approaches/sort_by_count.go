package solution

import (
	"cmp"
	"maps"
	"slices"
)

func topKFrequent(nums []int, k int) []int {
	counts := map[int]int{}
	for _, num := range nums {
		counts[num]++
	}
	values := slices.Collect(maps.Keys(counts))
	slices.SortFunc(values, func(a, b int) int { return cmp.Compare(counts[b], counts[a]) })
	return values[:k]
}
