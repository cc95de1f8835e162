package solution

// Wrong: clears both the first row and the first column when only one of them contains a 0.
func setZeroes(matrix [][]int) {
	for _, row := range matrix {
		for column := range row {
			if row[column] == 0 {
				row[0] = 0
				matrix[0][column] = 0
			}
		}
	}
	for i := len(matrix) - 1; i >= 0; i-- {
		for column := len(matrix[i]) - 1; column >= 0; column-- {
			if matrix[i][0] == 0 || matrix[0][column] == 0 {
				matrix[i][column] = 0
			}
		}
	}
}
