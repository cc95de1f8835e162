package solution

type cell struct{ row, column int }

func pacificAtlantic(heights [][]int) [][]int {
	rows, columns := len(heights), len(heights[0])

	var climb func(row, column, height int, reached map[cell]bool)
	climb = func(row, column, height int, reached map[cell]bool) {
		inside := row >= 0 && row < rows && column >= 0 && column < columns
		if !inside || heights[row][column] < height || reached[cell{row, column}] {
			return
		}
		reached[cell{row, column}] = true
		climb(row-1, column, heights[row][column], reached)
		climb(row+1, column, heights[row][column], reached)
		climb(row, column-1, heights[row][column], reached)
		climb(row, column+1, heights[row][column], reached)
	}

	pacific, atlantic := map[cell]bool{}, map[cell]bool{}
	for row := range rows {
		climb(row, 0, 0, pacific)
		climb(row, columns-1, 0, atlantic)
	}
	for column := range columns {
		climb(0, column, 0, pacific)
		climb(rows-1, column, 0, atlantic)
	}

	both := [][]int{}
	for at := range pacific {
		if atlantic[at] {
			both = append(both, []int{at.row, at.column})
		}
	}
	return both
}
