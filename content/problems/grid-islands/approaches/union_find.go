package solution

type cell struct {
	row, column int
}

func numIslands(grid [][]byte) int {
	var land []cell
	parent := map[cell]cell{}
	size := map[cell]int{}
	for row := range grid {
		for column := range grid[row] {
			if grid[row][column] == '1' {
				at := cell{row, column}
				land = append(land, at)
				parent[at] = at
				size[at] = 1
			}
		}
	}

	root := func(at cell) cell {
		for parent[at] != at {
			parent[at] = parent[parent[at]] // path halving
			at = parent[at]
		}
		return at
	}

	islands := len(land)
	for _, at := range land {
		for _, neighbor := range []cell{{at.row, at.column + 1}, {at.row + 1, at.column}} {
			if _, isLand := parent[neighbor]; !isLand {
				continue
			}
			larger, smaller := root(at), root(neighbor)
			if larger != smaller {
				if size[larger] < size[smaller] {
					larger, smaller = smaller, larger
				}
				parent[smaller] = larger
				size[larger] += size[smaller]
				islands--
			}
		}
	}
	return islands
}
