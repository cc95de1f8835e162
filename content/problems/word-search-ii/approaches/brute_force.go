package solution

func findWords(board [][]byte, words []string) []string {
	longest := 0
	for _, word := range words {
		longest = max(longest, len(word))
	}
	spelled := map[string]bool{}

	var walk func(row, column int, letters string)
	walk = func(row, column int, letters string) {
		inside := row >= 0 && row < len(board) && column >= 0 && column < len(board[0])
		if !inside || board[row][column] == ' ' {
			return
		}
		letter := board[row][column]
		letters += string(letter)
		spelled[letters] = true
		if len(letters) == longest {
			return
		}
		board[row][column] = ' ' // so that the path can't use it again
		walk(row-1, column, letters)
		walk(row+1, column, letters)
		walk(row, column-1, letters)
		walk(row, column+1, letters)
		board[row][column] = letter
	}

	for row := range board {
		for column := range board[row] {
			walk(row, column, "")
		}
	}
	found := []string{}
	for _, word := range words {
		if spelled[word] {
			found = append(found, word)
		}
	}
	return found
}
