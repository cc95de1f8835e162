package solution

import (
	"cmp"
	"container/heap"
	"slices"
	"sort"
)

func minMeetingRooms(intervals [][]int) int {
	slices.SortFunc(intervals, func(a, b []int) int { return cmp.Compare(a[0], b[0]) })
	ends := &intHeap{} // for each room, when its last meeting ends
	for _, meeting := range intervals {
		start, end := meeting[0], meeting[1]
		if ends.Len() > 0 && ends.IntSlice[0] <= start {
			heap.Pop(ends) // reuse that room
		}
		heap.Push(ends, end)
	}
	return ends.Len()
}

type intHeap struct{ sort.IntSlice }

func (h *intHeap) Push(end any) { h.IntSlice = append(h.IntSlice, end.(int)) }

func (h *intHeap) Pop() any {
	last := h.Len() - 1
	end := h.IntSlice[last]
	h.IntSlice = h.IntSlice[:last]
	return end
}
