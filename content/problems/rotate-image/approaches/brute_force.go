package solution

func rotate(matrix [][]int) {
	side := len(matrix)
	rotated := make([][]int, side)
	for row := range rotated {
		rotated[row] = make([]int, side)
	}
	for row := range side {
		for column := range side {
			rotated[column][side-1-row] = matrix[row][column]
		}
	}
	copy(matrix, rotated)
}
