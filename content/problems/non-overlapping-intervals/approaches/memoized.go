package solution

import (
	"cmp"
	"slices"
)

func eraseOverlapIntervals(intervals [][]int) int {
	slices.SortFunc(intervals, func(a, b []int) int { return cmp.Compare(a[0], b[0]) })
	starts := make([]int, len(intervals))
	for i, interval := range intervals {
		starts[i] = interval[0]
	}
	cache := map[int]int{}

	// mostKept returns the maximum number of intervals you can keep from index i on.
	var mostKept func(i int) int
	mostKept = func(i int) int {
		if i == len(intervals) {
			return 0
		}
		if most, ok := cache[i]; ok {
			return most
		}
		following, _ := slices.BinarySearch(starts, intervals[i][1])
		cache[i] = max(mostKept(i+1), 1+mostKept(following))
		return cache[i]
	}
	return len(intervals) - mostKept(0)
}
