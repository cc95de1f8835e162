package solution

func countComponents(n int, edges [][]int) int {
	linked := make([][]int, n)
	for _, edge := range edges {
		a, b := edge[0], edge[1]
		linked[a] = append(linked[a], b)
		linked[b] = append(linked[b], a)
	}

	seen := make([]bool, n)
	components := 0
	for start := range n {
		if seen[start] {
			continue
		}
		components++
		seen[start] = true
		open := []int{start} // an explicit stack
		for len(open) > 0 {
			node := open[len(open)-1]
			open = open[:len(open)-1]
			for _, other := range linked[node] {
				if !seen[other] {
					seen[other] = true
					open = append(open, other)
				}
			}
		}
	}
	return components
}
