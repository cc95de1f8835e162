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
