package solution

func rotate(matrix [][]int) {
	last := len(matrix) - 1
	for row := range len(matrix) / 2 {
		// If the number of rows is odd, the middle column belongs to one of the four parts.
		for column := range (len(matrix) + 1) / 2 {
			pixel := matrix[row][column]
			matrix[row][column] = matrix[last-column][row]
			matrix[last-column][row] = matrix[last-row][last-column]
			matrix[last-row][last-column] = matrix[column][last-row]
			matrix[column][last-row] = pixel
		}
	}
}
