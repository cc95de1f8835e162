package solution

func countRemoved(n int, dependencies [][]int, pinned []int) int {
	needs := make([][]int, n)
	users := make([]int, n)
	for _, pair := range dependencies {
		needs[pair[0]] = append(needs[pair[0]], pair[1])
		users[pair[1]]++
	}
	for _, pkg := range pinned {
		users[pkg]++ // a user that never goes away
	}
	var unused []int
	for pkg := range n {
		if users[pkg] == 0 {
			unused = append(unused, pkg)
		}
	}
	removed := 0
	for len(unused) > 0 {
		removed++
		pkg := unused[0]
		unused = unused[1:]
		for _, required := range needs[pkg] {
			users[required]--
			if users[required] == 0 {
				unused = append(unused, required)
			}
		}
	}
	return removed
}
