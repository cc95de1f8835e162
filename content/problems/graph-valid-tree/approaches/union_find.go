package solution

func validTree(n int, edges [][]int) bool {
	if len(edges) != n-1 {
		return false
	}
	parent := make([]int, n)
	for node := range n {
		parent[node] = node
	}
	for _, edge := range edges {
		a, b := root(parent, edge[0]), root(parent, edge[1])
		if a == b {
			return false
		}
		parent[a] = b
	}
	return true
}

func root(parent []int, node int) int {
	for parent[node] != node {
		parent[node] = parent[parent[node]] // shortens the path for later lookups
		node = parent[node]
	}
	return node
}
