package solution

// Wrong: reports every link that joins two components, even if a later link makes it part of a
// cycle.
func criticalLinks(servers int, links [][]int) []int {
	parent := make([]int, servers)
	for server := range parent {
		parent[server] = server
	}
	root := func(server int) int {
		for parent[server] != server {
			server = parent[server]
		}
		return server
	}
	critical := []int{}
	for link, ends := range links {
		a, b := root(ends[0]), root(ends[1])
		if a != b {
			parent[a] = b
			critical = append(critical, link)
		}
	}
	return critical
}
