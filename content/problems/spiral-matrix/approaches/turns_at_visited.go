package solution

func spiralOrder(matrix [][]int) []int {
	rows, columns := len(matrix), len(matrix[0])
	visited := make([][]bool, rows)
	for row := range visited {
		visited[row] = make([]bool, columns)
	}
	order := []int{}
	row, column := 0, 0
	down, right := 0, 1 // the direction: how far you go down and to the right in each step
	for range rows * columns {
		order = append(order, matrix[row][column])
		visited[row][column] = true
		i, j := row+down, column+right
		inside := i >= 0 && i < rows && j >= 0 && j < columns
		if !inside || visited[i][j] {
			down, right = right, -down
		}
		row, column = row+down, column+right
	}
	return order
}
