package solution

type cell struct {
	row, column int
}

var steps = []cell{{-1, 0}, {1, 0}, {0, -1}, {0, 1}}

func numIslands(grid [][]byte) int {
	var land []cell
	labels := map[cell]int{}
	for row := range grid {
		for column := range grid[row] {
			if grid[row][column] == '1' {
				at := cell{row, column}
				labels[at] = len(land)
				land = append(land, at)
			}
		}
	}

	changed := true
	for changed {
		changed = false
		for _, at := range land {
			for _, step := range steps {
				neighbor := cell{at.row + step.row, at.column + step.column}
				if label, isLand := labels[neighbor]; isLand && label < labels[at] {
					labels[at] = label
					changed = true
				}
			}
		}
	}

	distinct := map[int]bool{}
	for _, label := range labels {
		distinct[label] = true
	}
	return len(distinct)
}
