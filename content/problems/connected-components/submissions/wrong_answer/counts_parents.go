package solution

// Wrong: counts distinct parents in the union-find structure instead of distinct roots.
func countComponents(n int, edges [][]int) int {
	parent := make([]int, n)
	for account := range parent {
		parent[account] = account
	}
	root := func(account int) int {
		for parent[account] != account {
			account = parent[account]
		}
		return account
	}
	for _, link := range edges {
		parent[root(link[1])] = root(link[0])
	}
	people := map[int]bool{}
	for _, above := range parent {
		people[above] = true
	}
	return len(people)
}
