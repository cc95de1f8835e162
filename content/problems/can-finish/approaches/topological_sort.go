package solution

func canFinish(numCourses int, prerequisites [][]int) bool {
	indegree := make([]int, numCourses) // unfinished prerequisites of each course
	dependents := make([][]int, numCourses)
	for _, pair := range prerequisites {
		course, required := pair[0], pair[1]
		dependents[required] = append(dependents[required], course)
		indegree[course]++
	}

	var ready []int
	for course := range numCourses {
		if indegree[course] == 0 {
			ready = append(ready, course)
		}
	}
	finished := 0
	for len(ready) > 0 {
		required := ready[0]
		ready = ready[1:]
		finished++
		for _, course := range dependents[required] {
			indegree[course]--
			if indegree[course] == 0 {
				ready = append(ready, course)
			}
		}
	}
	return finished == numCourses // courses on a cycle never become ready
}
