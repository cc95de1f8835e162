package solution

// Wrong: shrinks the range by always dropping the shorter end bar, which may belong to the largest
// rectangle.
func largestRectangleArea(heights []int) int64 {
	first, last := 0, len(heights)-1
	largest := 0
	for first <= last {
		lowest := heights[first]
		for _, cores := range heights[first : last+1] {
			if cores < lowest {
				lowest = cores
			}
		}
		if product := lowest * (last - first + 1); product > largest {
			largest = product
		}
		if heights[first] < heights[last] {
			first++
		} else {
			last--
		}
	}
	return int64(largest)
}
