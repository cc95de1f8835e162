package solution

import "slices"

type cell struct{ row, column int }

func exist(board [][]byte, word string) bool {
	return choose(board, word, make([]cell, 0, len(word)))
}

// choose tries every cell for the next letter, and checks nothing until each letter has one.
func choose(board [][]byte, word string, choice []cell) bool {
	if len(choice) == len(word) {
		return isPathOfWord(board, word, choice)
	}
	for row := range board {
		for column := range board[row] {
			if choose(board, word, append(choice, cell{row, column})) {
				return true
			}
		}
	}
	return false
}

func isPathOfWord(board [][]byte, word string, choice []cell) bool {
	for i, at := range choice {
		if board[at.row][at.column] != word[i] {
			return false
		}
		isRepeated := slices.Contains(choice[:i], at)
		if isRepeated || (i > 0 && !areAdjacent(choice[i-1], at)) {
			return false
		}
	}
	return true
}

func areAdjacent(a, b cell) bool {
	return abs(a.row-b.row)+abs(a.column-b.column) == 1
}

func abs(x int) int {
	return max(x, -x)
}
