package solution

func canFinish(numCourses int, prerequisites [][]int) bool {
	dependents := make([][]int, numCourses)
	for _, pair := range prerequisites {
		course, required := pair[0], pair[1]
		dependents[required] = append(dependents[required], course)
	}
	for course := range numCourses {
		if reachesItself(course, dependents) {
			return false
		}
	}
	return true
}

func reachesItself(start int, dependents [][]int) bool {
	seen := make([]bool, len(dependents))
	stack := []int{start}
	for len(stack) > 0 {
		required := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		for _, course := range dependents[required] {
			if !seen[course] {
				seen[course] = true
				stack = append(stack, course)
			}
		}
	}
	return seen[start]
}
