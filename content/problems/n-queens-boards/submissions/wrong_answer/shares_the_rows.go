package solution

import "strings"

// Wrong: stores each board without copying it, so they all end up the same.
func solveNQueens(n int) [][]string {
	var boards [][]string
	rows := make([]string, n)
	var place func(row, columns, left, right int)
	place = func(row, columns, left, right int) {
		if row == n {
			boards = append(boards, rows)
		}
		for column := 0; column < n; column++ {
			if bit := 1 << column; (columns|left|right)&bit == 0 {
				rows[row] = strings.Repeat(".", column) + "Q" + strings.Repeat(".", n-column-1)
				place(row+1, columns|bit, (left|bit)>>1, (right|bit)<<1)
			}
		}
	}
	place(0, 0, 0, 0)
	return boards
}
