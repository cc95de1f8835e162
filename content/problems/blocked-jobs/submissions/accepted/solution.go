package solution

func blockedJobs(n int, dependencies [][]int) []int {
	unlocks := make([][]int, n)
	indegree := make([]int, n)
	for _, pair := range dependencies {
		unlocks[pair[1]] = append(unlocks[pair[1]], pair[0])
		indegree[pair[0]]++
	}
	var ready []int
	for job := range n {
		if indegree[job] == 0 {
			ready = append(ready, job)
		}
	}
	for len(ready) > 0 {
		job := ready[0]
		ready = ready[1:]
		for _, later := range unlocks[job] {
			indegree[later]--
			if indegree[later] == 0 {
				ready = append(ready, later)
			}
		}
	}
	blocked := []int{}
	for job := range n {
		if indegree[job] > 0 {
			blocked = append(blocked, job)
		}
	}
	return blocked
}
