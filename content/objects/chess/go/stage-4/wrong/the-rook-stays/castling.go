package main

// Castling moves the king two squares toward a rook, and the rook over it.
type Castling struct {
	// Squares that a piece has left or reached. What's on any other square has never moved.
	touched map[Square]bool
}

func NewCastling() *Castling {
	return &Castling{touched: map[Square]bool{}}
}

func (c *Castling) Remember(from, to Square) {
	c.touched[from] = true
	c.touched[to] = true
}

// After returns the board after castling, or false if this isn't castling or isn't allowed.
func (c *Castling) After(board Board, from, to Square) (Board, bool) {
	side, corner := 1, Square{boardSize, from.Rank}
	if to.File < from.File {
		side, corner = -1, Square{1, from.Rank}
	}
	king, crossed := board[from], Square{from.File + side, from.Rank}
	allowed := king.Kind == KindKing &&
		board[corner] == Piece{king.Color, KindRook} &&
		to == Square{from.File + 2*side, from.Rank} &&
		!c.touched[from] && !c.touched[corner] &&
		board.Reaches(corner, from) &&
		!board.InCheck(king.Color) &&
		!board.Attacked(crossed, king.Color.Opponent())
	if !allowed {
		return nil, false
	}
	return board.After(from, to), true
}
