package solution

import "slices"

func eraseOverlapIntervals(intervals [][]int) int {
	var fewestRemoved func(i int, kept [][]int) int
	fewestRemoved = func(i int, kept [][]int) int {
		if i == len(intervals) {
			return 0
		}
		start, end := intervals[i][0], intervals[i][1]
		overlaps := func(other []int) bool { return start < other[1] && other[0] < end }
		fewest := 1 + fewestRemoved(i+1, kept)
		if !slices.ContainsFunc(kept, overlaps) {
			fewest = min(fewest, fewestRemoved(i+1, append(kept, intervals[i])))
		}
		return fewest
	}
	return fewestRemoved(0, nil)
}
