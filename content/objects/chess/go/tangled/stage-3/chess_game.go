package main

type ChessGame struct {
	board       map[Square]Piece
	whiteToMove bool
}

func NewChessGame(pieces map[Square]Piece) *ChessGame {
	return &ChessGame{board: pieces, whiteToMove: true}
}

func (g *ChessGame) Move(from, to Square) bool {
	piece, target := g.board[from], g.board[to]
	if piece.Kind == 0 || (piece.Color == White) != g.whiteToMove {
		return false
	}
	if target.Kind != 0 && target.Color == piece.Color {
		return false
	}
	files, ranks := to.File-from.File, to.Rank-from.Rank
	switch piece.Kind {
	case KindKing:
		if abs(files) > 1 || abs(ranks) > 1 {
			return false
		}
	case KindRook:
		if files != 0 && ranks != 0 {
			return false
		}
		for i, n := 1, abs(files+ranks); i < n; i++ {
			if !g.free(from.File+i*files/n, from.Rank+i*ranks/n) {
				return false
			}
		}
	case KindKnight:
		if abs(files*ranks) != 2 {
			return false
		}
	default:
		if abs(files) != abs(ranks) {
			return false
		}
		for i, n := 1, abs(files); i < n; i++ {
			if !g.free(from.File+i*files/n, from.Rank+i*ranks/n) {
				return false
			}
		}
	}
	g.board[to] = piece
	delete(g.board, from)
	for square, king := range g.board {
		if king.Kind == KindKing && king.Color == piece.Color && g.attacked(square.File, square.Rank, piece.Color) {
			g.board[from] = piece
			g.board[to] = target
			return false
		}
	}
	g.whiteToMove = !g.whiteToMove
	return true
}

func (g *ChessGame) free(file, rank int) bool {
	return g.board[Square{file, rank}].Kind == 0
}

func abs(n int) int {
	if n < 0 {
		return -n
	}
	return n
}

func (g *ChessGame) attacked(file, rank int, color Color) bool {
	for x := -2; x <= 2; x++ {
		for y := -2; y <= 2; y++ {
			other := g.board[Square{file + x, rank + y}]
			if abs(x*y) == 2 && other.Kind == KindKnight && other.Color != color {
				return true
			}
		}
	}
	for x := -1; x <= 1; x++ {
		for y := -1; y <= 1; y++ {
			if x == 0 && y == 0 {
				continue
			}
			i := 1
			for i < 8 && g.free(file+i*x, rank+i*y) {
				i++
			}
			other := g.board[Square{file + i*x, rank + i*y}]
			if other.Color != color {
				if other.Kind == KindKing && i == 1 {
					return true
				}
				if other.Kind == KindRook && x*y == 0 {
					return true
				}
				if other.Kind == KindBishop && x*y != 0 {
					return true
				}
			}
		}
	}
	return false
}
