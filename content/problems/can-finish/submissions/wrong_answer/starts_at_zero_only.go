package solution

// Wrong: only searches from course 0, so it misses cycles elsewhere.
func canFinish(numCourses int, prerequisites [][]int) bool {
	required := make([][]int, numCourses)
	for _, pair := range prerequisites {
		required[pair[0]] = append(required[pair[0]], pair[1])
	}
	open := make([]bool, numCourses)
	finished := make([]bool, numCourses)
	var search func(job int) bool
	search = func(job int) bool {
		if open[job] {
			return false
		}
		if finished[job] {
			return true
		}
		open[job] = true
		for _, next := range required[job] {
			if !search(next) {
				return false
			}
		}
		open[job] = false
		finished[job] = true
		return true
	}
	return search(0)
}
