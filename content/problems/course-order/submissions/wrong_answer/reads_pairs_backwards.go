package solution

// Wrong: puts courses before their prerequisites instead of after them.
func findOrder(numCourses int, prerequisites [][]int) []int {
	open := make([]int, numCourses)
	opens := make([][]int, numCourses)
	for _, pair := range prerequisites {
		opens[pair[0]] = append(opens[pair[0]], pair[1])
		open[pair[1]]++
	}
	order := make([]int, 0, numCourses)
	for course, count := range open {
		if count == 0 {
			order = append(order, course)
		}
	}
	for next := 0; next < len(order); next++ {
		for _, course := range opens[order[next]] {
			open[course]--
			if open[course] == 0 {
				order = append(order, course)
			}
		}
	}
	if len(order) < numCourses {
		return []int{}
	}
	return order
}
