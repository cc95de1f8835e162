package solution

func uniquePaths(m int, n int) int {
	cache := make([][]int, m+1)
	for row := range cache {
		cache[row] = make([]int, n+1)
	}

	// paths returns the number of paths to this cell, counting from 1.
	var paths func(row, column int) int
	paths = func(row, column int) int {
		if row == 1 || column == 1 {
			return 1
		}
		if cache[row][column] == 0 { // not computed yet: every cell has a path
			cache[row][column] = paths(row-1, column) + paths(row, column-1)
		}
		return cache[row][column]
	}
	return paths(m, n)
}
