package solution

import "strings"

func solveNQueens(n int) [][]string {
	var boards [][]string
	rows := make([]string, n)
	columns := make([]bool, n)
	rising := make([]bool, 2*n)  // diagonals, by row + column
	falling := make([]bool, 2*n) // diagonals, by row - column + n
	var place func(row int)
	place = func(row int) {
		if row == n {
			boards = append(boards, append([]string(nil), rows...))
			return
		}
		for column := 0; column < n; column++ {
			if columns[column] || rising[row+column] || falling[row-column+n] {
				continue
			}
			rows[row] = strings.Repeat(".", column) + "Q" + strings.Repeat(".", n-column-1)
			columns[column], rising[row+column], falling[row-column+n] = true, true, true
			place(row + 1)
			columns[column], rising[row+column], falling[row-column+n] = false, false, false
		}
	}
	place(0)
	return boards
}
