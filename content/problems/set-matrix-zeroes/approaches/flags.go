package solution

func setZeroes(matrix [][]int) {
	rows := make([]bool, len(matrix))
	columns := make([]bool, len(matrix[0]))
	for i, row := range matrix {
		for j, value := range row {
			if value == 0 {
				rows[i] = true
				columns[j] = true
			}
		}
	}
	for i, row := range matrix {
		for j := range row {
			if rows[i] || columns[j] {
				row[j] = 0
			}
		}
	}
}
