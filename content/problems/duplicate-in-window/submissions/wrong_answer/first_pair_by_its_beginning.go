package solution

// Wrong: picks the pair that starts first, although another ID may repeat sooner.
func firstRepeat(ids []int, k int) int {
	for earlier := range ids {
		for later := earlier + 1; later < len(ids) && later-earlier <= k; later++ {
			if ids[later] == ids[earlier] {
				return later
			}
		}
	}
	return -1
}
