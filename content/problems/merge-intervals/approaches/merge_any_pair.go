package solution

import "slices"

func merge(intervals [][]int) [][]int {
	remaining := slices.Clone(intervals)
	merged := [][]int{}
	for len(remaining) > 0 {
		last := len(remaining) - 1
		start, end := remaining[last][0], remaining[last][1]
		remaining = remaining[:last]
		i := 0
		for i < len(remaining) {
			otherStart, otherEnd := remaining[i][0], remaining[i][1]
			if otherStart <= end && start <= otherEnd {
				start, end = min(start, otherStart), max(end, otherEnd)
				remaining = slices.Delete(remaining, i, i+1)
				i = 0 // the larger interval may now reach others
			} else {
				i++
			}
		}
		merged = append(merged, []int{start, end})
	}
	return merged
}
