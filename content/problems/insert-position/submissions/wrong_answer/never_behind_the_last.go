package solution

// Wrong: returns the last index when the target belongs after the last element.
func insertPositions(sorted []int, targets []int) []int {
	positions := make([]int, len(targets))
	for i, target := range targets {
		low, high := 0, len(sorted)-1
		for low < high {
			mid := low + (high-low)/2
			if sorted[mid] < target {
				low = mid + 1
			} else {
				high = mid
			}
		}
		positions[i] = low
	}
	return positions
}
