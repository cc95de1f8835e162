package solution

import "slices"

func uniquePaths(m int, n int) int {
	paths := make([][]int, m) // paths[row][column]: the number of paths to this cell
	for row := range paths {
		paths[row] = slices.Repeat([]int{1}, n)
	}
	for row := 1; row < m; row++ {
		for column := 1; column < n; column++ {
			paths[row][column] = paths[row-1][column] + paths[row][column-1]
		}
	}
	return paths[m-1][n-1]
}
