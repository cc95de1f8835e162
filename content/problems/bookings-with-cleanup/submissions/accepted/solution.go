package solution

import (
	"cmp"
	"slices"
)

func maxBookings(requests [][]int, cleanup int) int {
	slices.SortFunc(requests, func(a, b []int) int { return cmp.Compare(a[1], b[1]) })
	readyAt, accepted := 0, 0
	for _, request := range requests {
		if request[0] >= readyAt {
			accepted++
			readyAt = request[1] + cleanup
		}
	}
	return accepted
}
