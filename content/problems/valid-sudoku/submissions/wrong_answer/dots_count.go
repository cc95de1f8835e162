package solution

// Wrong: treats empty cells as duplicates.
func isValidSudoku(board []string) bool {
	seen := map[[3]int]bool{}
	for row := range board {
		for column, digit := range board[row] {
			for kind, index := range []int{row, column, row/3*3 + column/3} {
				entry := [3]int{int(digit), kind, index}
				if seen[entry] {
					return false
				}
				seen[entry] = true
			}
		}
	}
	return true
}
