package solution

// Wrong: misses a pool whose right wall is lower than its left wall.
func trap(heights []int) int64 {
	var water, basin int64
	wall := 0
	for _, height := range heights {
		if height >= wall {
			water += basin
			basin = 0
			wall = height
		} else {
			basin += int64(wall - height)
		}
	}
	return water
}
