package solution

func countNetworks(n int, cables [][]int) []int {
	parent := make([]int, n)
	size := make([]int, n)
	for x := range n {
		parent[x], size[x] = x, 1
	}
	find := func(x int) int {
		for parent[x] != x {
			parent[x] = parent[parent[x]]
			x = parent[x]
		}
		return x
	}
	networks := n
	counts := make([]int, len(cables))
	for i, cable := range cables {
		a, b := find(cable[0]), find(cable[1])
		if a != b {
			if size[a] < size[b] {
				a, b = b, a
			}
			parent[b] = a
			size[a] += size[b]
			networks--
		}
		counts[i] = networks
	}
	return counts
}
