package solution

// Wrong: compares heights backward, as if water flowed uphill.
func pacificAtlantic(heights [][]int) [][]int {
	rows, columns := len(heights), len(heights[0])
	reached := [2]map[[2]int]bool{{}, {}}
	var visit func(row, column, height, ocean int)
	visit = func(row, column, height, ocean int) {
		if row < 0 || row == rows || column < 0 || column == columns {
			return
		}
		if reached[ocean][[2]int{row, column}] || heights[row][column] > height {
			return
		}
		reached[ocean][[2]int{row, column}] = true
		for _, step := range [][2]int{{-1, 0}, {1, 0}, {0, -1}, {0, 1}} {
			visit(row+step[0], column+step[1], heights[row][column], ocean)
		}
	}
	for row := range heights {
		visit(row, 0, heights[row][0], 0)
		visit(row, columns-1, heights[row][columns-1], 1)
	}
	for column := range heights[0] {
		visit(0, column, heights[0][column], 0)
		visit(rows-1, column, heights[rows-1][column], 1)
	}
	cells := [][]int{}
	for cell := range reached[0] {
		if reached[1][cell] {
			cells = append(cells, []int{cell[0], cell[1]})
		}
	}
	return cells
}
