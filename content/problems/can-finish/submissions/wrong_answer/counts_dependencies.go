package solution

// Wrong: only checks that there are fewer prerequisites than courses.
func canFinish(numCourses int, prerequisites [][]int) bool {
	return len(prerequisites) < numCourses
}
