package solution

// Wrong: includes the shorter bar to the left of a rectangle in its width.
func largestRectangleArea(heights []int) int64 {
	largest := 0
	open := []int{}
	for slot := 0; slot <= len(heights); slot++ {
		cores := 0
		if slot < len(heights) {
			cores = heights[slot]
		}
		for len(open) > 0 && heights[open[len(open)-1]] >= cores {
			height := heights[open[len(open)-1]]
			open = open[:len(open)-1]
			width := slot
			if len(open) > 0 {
				width = slot - open[len(open)-1]
			}
			if height*width > largest {
				largest = height * width
			}
		}
		open = append(open, slot)
	}
	return int64(largest)
}
