package solution

// Wrong: accepts a capacity that's smaller than the heaviest package.
func shipWithinDays(weights []int, days int) int64 {
	var low, high int64 = 1, 0
	for _, size := range weights {
		high += int64(size)
	}
	for low < high {
		capacity := (low + high) / 2
		needed := 1
		var load int64
		for _, size := range weights {
			if load > 0 && load+int64(size) > capacity {
				needed++
				load = 0
			}
			load += int64(size)
		}
		if needed <= days {
			high = capacity
		} else {
			low = capacity + 1
		}
	}
	return low
}
