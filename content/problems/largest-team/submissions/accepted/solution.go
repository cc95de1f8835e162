package solution

func largestTeams(n int, merges [][]int) []int {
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
	largest := 1
	answers := make([]int, len(merges))
	for i, merge := range merges {
		a, b := find(merge[0]), find(merge[1])
		if a != b {
			if size[a] < size[b] {
				a, b = b, a
			}
			parent[b] = a
			size[a] += size[b]
			largest = max(largest, size[a])
		}
		answers[i] = largest
	}
	return answers
}
