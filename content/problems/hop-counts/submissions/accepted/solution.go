package solution

import "slices"

func hopCounts(n int, links [][]int, source int) []int {
	neighbors := make([][]int, n)
	for _, link := range links {
		a, b := link[0], link[1]
		neighbors[a] = append(neighbors[a], b)
		neighbors[b] = append(neighbors[b], a)
	}
	hops := slices.Repeat([]int{-1}, n)
	hops[source] = 0
	todo := []int{source}
	for len(todo) > 0 {
		router := todo[0]
		todo = todo[1:]
		for _, neighbor := range neighbors[router] {
			if hops[neighbor] == -1 {
				hops[neighbor] = hops[router] + 1
				todo = append(todo, neighbor)
			}
		}
	}
	return hops
}
