package solution

func fewestBatches(sizes []int, limit int) int {
	batches, used := 1, 0
	for _, size := range sizes {
		if used+size > limit {
			batches++
			used = 0
		}
		used += size
	}
	return batches
}
