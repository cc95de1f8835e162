package solution

func countPaths(rows int, cols int) int64 {
	previous := make([]int64, cols)
	for col := range previous {
		previous[col] = 1 // the top row
	}
	for row := 1; row < rows; row++ {
		current := make([]int64, cols)
		current[0] = 1 // the left column
		for col := 1; col < cols; col++ {
			current[col] = previous[col] + current[col-1] + previous[col-1]
		}
		previous = current
	}
	return previous[cols-1]
}
