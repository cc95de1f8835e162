package solution

func spiralOrder(matrix [][]int) []int {
	order := []int{}
	rest := matrix
	for len(rest) > 0 {
		order = append(order, rest[0]...)
		rest = rotate(rest[1:])
	}
	return order
}

// rotate turns counterclockwise, so that the last column becomes the first row.
func rotate(matrix [][]int) [][]int {
	if len(matrix) == 0 {
		return nil
	}
	var rotated [][]int
	for column := len(matrix[0]) - 1; column >= 0; column-- {
		values := make([]int, len(matrix))
		for row := range matrix {
			values[row] = matrix[row][column]
		}
		rotated = append(rotated, values)
	}
	return rotated
}
