package solution

// Wrong: only copies files that are next to each other in the array.
func fillDisk(sizes []int, capacity int) int {
	best, used, left := 0, 0, 0
	for _, size := range sizes {
		used += size
		for used > capacity {
			used -= sizes[left]
			left++
		}
		best = max(best, used)
	}
	return best
}
