package solution

import (
	"cmp"
	"slices"
)

func longestBreak(meetings [][]int) int {
	slices.SortFunc(meetings, func(a, b []int) int { return cmp.Compare(a[0], b[0]) })
	busyUntil, longest := meetings[0][0], 0
	for _, meeting := range meetings {
		longest = max(longest, meeting[0]-busyUntil)
		busyUntil = max(busyUntil, meeting[1])
	}
	return longest
}
