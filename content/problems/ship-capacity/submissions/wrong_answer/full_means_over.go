package solution

// Wrong: leaves a package for the next day when it would fill the ship exactly.
func shipWithinDays(weights []int, days int) int64 {
	low := int64(largest(weights))
	var high int64
	for _, size := range weights {
		high += int64(size)
	}
	for low < high {
		capacity := (low + high) / 2
		needed := 1
		var load int64
		for _, size := range weights {
			if load > 0 && load+int64(size) >= capacity {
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

func largest(values []int) int {
	most := values[0]
	for _, value := range values[1:] {
		if value > most {
			most = value
		}
	}
	return most
}
