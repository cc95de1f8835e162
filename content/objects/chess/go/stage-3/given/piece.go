package main

type Color int

const (
	White Color = iota
	Black
)

func (c Color) Opponent() Color {
	if c == White {
		return Black
	}
	return White
}

// Kind starts at 1, so the zero Piece isn't a real piece.
type Kind int

const (
	KindKing Kind = iota + 1
	KindRook
	KindBishop
	KindKnight
)

type Piece struct {
	Color Color
	Kind  Kind
}
