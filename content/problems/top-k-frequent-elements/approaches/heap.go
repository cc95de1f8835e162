package solution

import "container/heap"

func topKFrequent(nums []int, k int) []int {
	counts := map[int]int{}
	for _, num := range nums {
		counts[num]++
	}
	best := &minHeap{}
	for num, count := range counts {
		heap.Push(best, entry{num, count})
		if best.Len() > k {
			heap.Pop(best) // the least frequent one
		}
	}
	top := make([]int, 0, k)
	for _, kept := range *best {
		top = append(top, kept.num)
	}
	return top
}

type entry struct{ num, count int }

// minHeap implements heap.Interface, with the lowest count on top.
type minHeap []entry

func (h minHeap) Len() int           { return len(h) }
func (h minHeap) Less(i, j int) bool { return h[i].count < h[j].count }
func (h minHeap) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *minHeap) Push(item any)     { *h = append(*h, item.(entry)) }

func (h *minHeap) Pop() any {
	last := len(*h) - 1
	item := (*h)[last]
	*h = (*h)[:last]
	return item
}
