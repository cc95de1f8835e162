package main

type ChessGame struct {
	board    Board
	turn     Color
	castling *Castling
}

var _ Game = (*ChessGame)(nil)

func NewChessGame(pieces map[Square]Piece) *ChessGame {
	return &ChessGame{board: NewBoard(pieces), turn: White, castling: NewCastling()}
}

func (g *ChessGame) Move(from, to Square) bool {
	next, ok := g.after(from, to)
	if !ok || next.InCheck(g.turn) {
		return false
	}
	g.castling.Remember(from, to)
	g.board = next
	g.turn = g.turn.Opponent()
	return true
}

// after returns the board after the move, or false if the player has no such move.
func (g *ChessGame) after(from, to Square) (Board, bool) {
	if !g.board.Has(g.turn, from) || g.board.Has(g.turn, to) {
		return nil, false
	}
	if g.board.Reaches(from, to) {
		return g.board.After(from, to), true
	}
	return g.castling.After(g.board, from, to)
}
