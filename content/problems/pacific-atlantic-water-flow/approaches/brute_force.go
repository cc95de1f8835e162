package solution

type cell struct{ row, column int }

func pacificAtlantic(heights [][]int) [][]int {
	both := [][]int{}
	for row := range heights {
		for column := range heights[row] {
			if reachesBoth(heights, row, column) {
				both = append(both, []int{row, column})
			}
		}
	}
	return both
}

func reachesBoth(heights [][]int, row, column int) bool {
	wet := map[cell]bool{}
	flow(heights, row, column, wet)
	pacific, atlantic := false, false
	for at := range wet {
		pacific = pacific || at.row == 0 || at.column == 0
		atlantic = atlantic || at.row == len(heights)-1 || at.column == len(heights[0])-1
	}
	return pacific && atlantic
}

func flow(heights [][]int, row, column int, wet map[cell]bool) {
	wet[cell{row, column}] = true
	neighbors := []cell{{row - 1, column}, {row + 1, column}, {row, column - 1}, {row, column + 1}}
	for _, next := range neighbors {
		r, c := next.row, next.column
		inside := r >= 0 && r < len(heights) && c >= 0 && c < len(heights[0])
		if inside && !wet[next] && heights[r][c] <= heights[row][column] {
			flow(heights, r, c, wet)
		}
	}
}
