package solution

import "container/heap"

type road struct{ to, length int }

func townsInRange(n int, roads [][]int, start int, limit int) int {
	leaving := make([][]road, n)
	for _, r := range roads {
		leaving[r[0]] = append(leaving[r[0]], road{r[1], r[2]})
		leaving[r[1]] = append(leaving[r[1]], road{r[0], r[2]})
	}

	reached := map[int]bool{}
	h := &offers{{start, 0}}
	for h.Len() > 0 {
		at := heap.Pop(h).(offer)
		if reached[at.town] {
			continue // an outdated offer
		}
		reached[at.town] = true
		for _, r := range leaving[at.town] {
			if total := at.total + r.length; total <= limit {
				heap.Push(h, offer{r.to, total})
			}
		}
	}
	return len(reached)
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
