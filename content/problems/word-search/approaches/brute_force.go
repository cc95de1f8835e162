package solution

import "slices"

type cell struct{ row, column int }

func exist(board [][]byte, word string) bool {
	// Build all paths of the word's length, and look at their letters only at the end.
	var paths [][]cell
	for row := range board {
		for column := range board[row] {
			paths = append(paths, []cell{{row, column}})
		}
	}
	for range len(word) - 1 {
		paths = extend(board, paths)
	}
	for _, path := range paths {
		var letters []byte
		for _, at := range path {
			letters = append(letters, board[at.row][at.column])
		}
		if string(letters) == word {
			return true
		}
	}
	return false
}

// extend returns all paths that are one cell longer.
func extend(board [][]byte, paths [][]cell) [][]cell {
	rows, columns := len(board), len(board[0])
	var longer [][]cell
	for _, path := range paths {
		r, c := path[len(path)-1].row, path[len(path)-1].column
		for _, next := range []cell{{r - 1, c}, {r + 1, c}, {r, c - 1}, {r, c + 1}} {
			inside := next.row >= 0 && next.row < rows && next.column >= 0 && next.column < columns
			if inside && !slices.Contains(path, next) {
				longer = append(longer, append(slices.Clone(path), next))
			}
		}
	}
	return longer
}
