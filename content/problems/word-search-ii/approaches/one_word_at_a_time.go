package solution

func findWords(board [][]byte, words []string) []string {
	found := []string{}
	for _, word := range words {
		if exists(board, word) {
			found = append(found, word)
		}
	}
	return found
}

func exists(board [][]byte, word string) bool {
	for row := range board {
		for column := range board[row] {
			if spells(board, word, 0, row, column) {
				return true
			}
		}
	}
	return false
}

// spells returns whether a path from this cell spells word[i:].
func spells(board [][]byte, word string, i, row, column int) bool {
	inside := row >= 0 && row < len(board) && column >= 0 && column < len(board[0])
	if !inside || board[row][column] != word[i] {
		return false
	}
	if i == len(word)-1 {
		return true
	}
	board[row][column] = ' ' // so that the path can't use it again
	found := spells(board, word, i+1, row-1, column) ||
		spells(board, word, i+1, row+1, column) ||
		spells(board, word, i+1, row, column-1) ||
		spells(board, word, i+1, row, column+1)
	board[row][column] = word[i]
	return found
}
