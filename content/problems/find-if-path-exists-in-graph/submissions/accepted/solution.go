package solution

func validPath(n int, edges [][]int, source int, destination int) bool {
	neighbors := make([][]int, n)
	for _, edge := range edges {
		a, b := edge[0], edge[1]
		neighbors[a] = append(neighbors[a], b)
		neighbors[b] = append(neighbors[b], a)
	}
	seen := make([]bool, n)
	seen[source] = true
	stack := []int{source}
	for len(stack) > 0 {
		node := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		for _, neighbor := range neighbors[node] {
			if !seen[neighbor] {
				seen[neighbor] = true
				stack = append(stack, neighbor)
			}
		}
	}
	return seen[destination]
}
