package solution

func maxArea(height []int) int64 {
	most := 0 // Go's int has 64 bits
	for right := range height {
		for left := range right {
			lower := min(height[left], height[right])
			most = max(most, lower*(right-left))
		}
	}
	return int64(most)
}
