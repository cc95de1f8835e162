package solution

// Wrong: merges the parents of two nodes instead of their roots.
func countComponents(n int, edges [][]int) int {
	parent := make([]int, n)
	for account := range parent {
		parent[account] = account
	}
	people := n
	for _, link := range edges {
		a, b := parent[link[0]], parent[link[1]]
		if a != b {
			parent[b] = a
			people--
		}
	}
	return people
}
