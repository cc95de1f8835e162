package main

const boardSize = 8

// Board is where the pieces are at one point in the game. Its methods never change it.
type Board map[Square]Piece

func NewBoard(pieces map[Square]Piece) Board {
	board := make(Board, len(pieces))
	for square, piece := range pieces {
		board[square] = piece
	}
	return board
}

func (b Board) Has(color Color, square Square) bool {
	piece, ok := b[square]
	return ok && piece.Color == color
}

// Reaches reports whether a piece gets from one square to another without being blocked.
func (b Board) Reaches(from, to Square) bool {
	moves := movesByKind[b[from].Kind]
	for _, step := range moves.steps {
		for distance := 1; distance < boardSize; distance++ {
			square := Square{from.File + distance*step.files, from.Rank + distance*step.ranks}
			if square == to {
				return true
			}
			if _, taken := b[square]; taken || !moves.slides {
				break
			}
		}
	}
	return false
}

func (b Board) After(from, to Square) Board {
	next := b
	next[to] = b[from]
	delete(next, from)
	return next
}

func (b Board) InCheck(color Color) bool {
	for square, piece := range b {
		if piece == (Piece{color, KindKing}) {
			return b.Attacked(square, color.Opponent())
		}
	}
	return false
}

func (b Board) Attacked(square Square, by Color) bool {
	for from, piece := range b {
		if piece.Color == by && b.Reaches(from, square) {
			return true
		}
	}
	return false
}
