package main

type Table interface {
	// Deal deals from the top of the deck. It returns false and deals none if there aren't enough.
	Deal(player string, count int) bool

	// Hand returns the player's cards in any order.
	Hand(player string) []Card

	// NewRound collects all cards and shuffles them.
	NewRound()
}
