package solution

// Wrong: returns the index of the original request instead of the repeat.
func firstRepeat(ids []int, k int) int {
	for earlier := range ids {
		for later := earlier + 1; later < len(ids) && later-earlier <= k; later++ {
			if ids[later] == ids[earlier] {
				return earlier
			}
		}
	}
	return -1
}
