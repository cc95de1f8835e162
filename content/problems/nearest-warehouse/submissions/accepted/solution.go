package solution

import (
	"container/heap"
	"slices"
)

type road struct{ to, length int }

func nearestWarehouse(n int, roads [][]int, warehouses []int) []int {
	leaving := make([][]road, n)
	for _, r := range roads {
		leaving[r[0]] = append(leaving[r[0]], road{r[1], r[2]})
		leaving[r[1]] = append(leaving[r[1]], road{r[0], r[2]})
	}

	distances := slices.Repeat([]int{-1}, n)
	h := &offers{}
	for _, town := range warehouses {
		heap.Push(h, offer{town, 0})
	}
	for h.Len() > 0 {
		at := heap.Pop(h).(offer)
		if distances[at.town] != -1 {
			continue // an outdated offer
		}
		distances[at.town] = at.total
		for _, r := range leaving[at.town] {
			heap.Push(h, offer{r.to, at.total + r.length})
		}
	}
	return distances
}

type offer struct{ town, total int }
type offers []offer

func (h offers) Len() int           { return len(h) }
func (h offers) Less(i, j int) bool { return h[i].total < h[j].total }
func (h offers) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *offers) Push(x any)        { *h = append(*h, x.(offer)) }
func (h *offers) Pop() any {
	last := (*h)[len(*h)-1]
	*h = (*h)[:len(*h)-1]
	return last
}
