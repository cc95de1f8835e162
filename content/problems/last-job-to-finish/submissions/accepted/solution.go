package solution

import (
	"container/heap"
	"slices"
	"sort"
)

type minHeap struct {
	sort.IntSlice
}

func (h *minHeap) Push(x any) { h.IntSlice = append(h.IntSlice, x.(int)) }

func (h *minHeap) Pop() any {
	last := h.Len() - 1
	x := h.IntSlice[last]
	h.IntSlice = h.IntSlice[:last]
	return x
}

func finishTime(durations []int, k int) int {
	freeAt := &minHeap{make([]int, k)} // equal values already form a heap
	for _, duration := range durations {
		start := heap.Pop(freeAt).(int)
		heap.Push(freeAt, start+duration)
	}
	return slices.Max(freeAt.IntSlice)
}
