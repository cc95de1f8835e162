package solution

// Wrong: discards a speed that works and returns the last one it reaches, which may be too slow.
func minEatingSpeed(piles []int, h int) int {
	low, high := 1, 1
	for _, backlog := range piles {
		if backlog > high {
			high = backlog
		}
	}
	for low < high {
		rate := (low + high) / 2
		needed := 0
		for _, backlog := range piles {
			needed += (backlog + rate - 1) / rate
		}
		if needed <= h {
			high = rate - 1
		} else {
			low = rate + 1
		}
	}
	return low
}
