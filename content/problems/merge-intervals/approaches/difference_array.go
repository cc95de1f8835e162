package solution

func merge(intervals [][]int) [][]int {
	last := 0
	change := map[int]int{} // stored sparsely: a billion entries don't fit in memory
	starts := map[int]bool{}
	for _, interval := range intervals {
		start, end := interval[0], interval[1]
		last = max(last, end)
		change[start]++
		change[end]--
		starts[start] = true // in an interval such as [5, 5], +1 and -1 cancel out
	}

	merged := [][]int{}
	active := 0
	for point := range last + 1 {
		if active > 0 {
			merged[len(merged)-1][1] = point
		} else if starts[point] {
			merged = append(merged, []int{point, point})
		}
		active += change[point]
	}
	return merged
}
