package solution

type visit struct{ row, col, steps int }

func stepsToCharger(grid []string) int {
	rows, cols := len(grid), len(grid[0])
	seen := make([]bool, rows*cols)
	seen[0] = true
	todo := []visit{{0, 0, 0}}
	for len(todo) > 0 {
		at := todo[0]
		todo = todo[1:]
		if grid[at.row][at.col] == 'C' {
			return at.steps
		}
		for _, move := range [4][2]int{{1, 0}, {0, 1}, {-1, 0}, {0, -1}} {
			r, c := at.row+move[0], at.col+move[1]
			inside := r >= 0 && r < rows && c >= 0 && c < cols
			if inside && grid[r][c] != '#' && !seen[r*cols+c] {
				seen[r*cols+c] = true
				todo = append(todo, visit{r, c, at.steps + 1})
			}
		}
	}
	return -1
}
