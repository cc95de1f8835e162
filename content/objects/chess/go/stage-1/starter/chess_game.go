package main

type ChessGame struct{}

var _ Game = (*ChessGame)(nil)

func NewChessGame(pieces map[Square]Piece) *ChessGame {
	return &ChessGame{}
}

func (g *ChessGame) Move(from, to Square) bool {
	panic("not implemented")
}
