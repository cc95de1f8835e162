package solution

import "sort"

// Wrong: sorts courses by their number of prerequisites instead of by their dependencies.
func findOrder(numCourses int, prerequisites [][]int) []int {
	count := make([]int, numCourses)
	opens := make([][]int, numCourses)
	for _, pair := range prerequisites {
		count[pair[0]]++
		opens[pair[1]] = append(opens[pair[1]], pair[0])
	}
	order := make([]int, numCourses)
	for course := range order {
		order[course] = course
	}
	sort.SliceStable(order, func(i, j int) bool { return count[order[i]] < count[order[j]] })
	if hasCycle(count, opens) {
		return []int{}
	}
	return order
}

func hasCycle(count []int, opens [][]int) bool {
	open := append([]int{}, count...)
	var free []int
	for course, waiting := range open {
		if waiting == 0 {
			free = append(free, course)
		}
	}
	for next := 0; next < len(free); next++ {
		for _, course := range opens[free[next]] {
			if open[course]--; open[course] == 0 {
				free = append(free, course)
			}
		}
	}
	return len(free) < len(open)
}
