package solution

func fillDisk(sizes []int, capacity int) int {
	best := make([]int, capacity+1) // best[room]: the largest total that fits
	for _, size := range sizes {
		for room := capacity; room >= size; room-- { // downward: each file once
			best[room] = max(best[room], size+best[room-size])
		}
	}
	return best[capacity]
}
