package solution

import "sort"

// Wrong: returns -1 for a missing target instead of its insert position.
func insertPositions(sorted []int, targets []int) []int {
	positions := make([]int, len(targets))
	for i, target := range targets {
		position := sort.SearchInts(sorted, target)
		if position == len(sorted) || sorted[position] != target {
			position = -1
		}
		positions[i] = position
	}
	return positions
}
