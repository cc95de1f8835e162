package solution

// Wrong: leaves cells marked as visited after backtracking, so other paths can't use them.
func findWords(board []string, words []string) []string {
	found := []string{}
	for _, word := range words {
		taken := map[[2]int]bool{}
		var spells func(row, column, at int) bool
		spells = func(row, column, at int) bool {
			if at == len(word) {
				return true
			}
			if row < 0 || row == len(board) || column < 0 || column == len(board[0]) {
				return false
			}
			if taken[[2]int{row, column}] || board[row][column] != word[at] {
				return false
			}
			taken[[2]int{row, column}] = true
			return spells(row-1, column, at+1) || spells(row+1, column, at+1) ||
				spells(row, column-1, at+1) || spells(row, column+1, at+1)
		}
		isFound := false
		for row := range board {
			for column := range board[row] {
				isFound = isFound || spells(row, column, 0)
			}
		}
		if isFound {
			found = append(found, word)
		}
	}
	return found
}
