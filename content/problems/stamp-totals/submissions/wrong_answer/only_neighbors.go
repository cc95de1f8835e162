package solution

// Wrong: only combines stamps that are next to each other in the array.
func countTotals(stamps []int) int {
	totals := map[int]bool{}
	for start := range stamps {
		total := 0
		for _, stamp := range stamps[start:] {
			total += stamp
			totals[total] = true
		}
	}
	return len(totals)
}
