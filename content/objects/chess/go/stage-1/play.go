package main

import "strings"

func onsiteSquare(name string) Square {
	return Square{int(name[0]-'a') + 1, int(name[1] - '0')}
}

func onsitePlay(setup string) onsiteActs {
	pieces := map[Square]Piece{}
	for color, side := range strings.Split(setup, " · ") {
		for _, name := range strings.Fields(side)[1:] {
			kind := Kind(strings.Index("KRBN", name[:1]) + 1)
			pieces[onsiteSquare(name[1:])] = Piece{Color(color), kind}
		}
	}
	var game Game = NewChessGame(pieces)
	return onsiteActs{
		`\w+ (?P<outcome>moves|can't move) [A-Z]?([a-h][1-8]) to ([a-h][1-8])`: func(words []string) string {
			if game.Move(onsiteSquare(words[0]), onsiteSquare(words[1])) {
				return "moves"
			}
			return "can't move"
		},
	}
}
