package solution

import (
	"container/heap"
	"slices"
)

type road struct{ to, cost int }

func deliveryCosts(n int, roads [][]int, start int) []int {
	leaving := make([][]road, n)
	for _, r := range roads {
		leaving[r[0]] = append(leaving[r[0]], road{r[1], r[2]})
	}

	costs := slices.Repeat([]int{-1}, n)
	h := &offers{{start, 0}}
	for h.Len() > 0 {
		at := heap.Pop(h).(offer)
		if costs[at.town] != -1 {
			continue // an outdated offer
		}
		costs[at.town] = at.total
		for _, r := range leaving[at.town] {
			heap.Push(h, offer{r.to, at.total + r.cost})
		}
	}
	return costs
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
