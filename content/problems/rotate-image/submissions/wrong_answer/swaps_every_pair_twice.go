package solution

// Wrong: only flips the matrix upside down, as happens when a transpose swaps every pair twice.
func rotate(matrix [][]int) {
	for top, bottom := 0, len(matrix)-1; top < bottom; top, bottom = top+1, bottom-1 {
		matrix[top], matrix[bottom] = matrix[bottom], matrix[top]
	}
	for row := range matrix {
		for column := range matrix {
			matrix[row][column], matrix[column][row] = matrix[column][row], matrix[row][column]
		}
	}
}
