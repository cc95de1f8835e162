package solution

// Checks that the graph is connected, and that it isn't after removing any single edge.
func validTree(n int, edges [][]int) bool {
	if !isConnected(n, edges, -1) {
		return false
	}
	for removed := range edges {
		if isConnected(n, edges, removed) {
			return false
		}
	}
	return true
}

// isConnected ignores the edge at index removed. Pass -1 to keep all edges.
func isConnected(n int, edges [][]int, removed int) bool {
	neighbors := make([][]int, n)
	for i, edge := range edges {
		if i != removed {
			a, b := edge[0], edge[1]
			neighbors[a] = append(neighbors[a], b)
			neighbors[b] = append(neighbors[b], a)
		}
	}
	reached := map[int]bool{}
	stack := []int{0}
	for len(stack) > 0 {
		node := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		if !reached[node] {
			reached[node] = true
			stack = append(stack, neighbors[node]...)
		}
	}
	return len(reached) == n
}
