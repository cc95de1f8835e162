package main

type Table interface {
	// Deal deals from the top of the deck. It returns false and deals none if there aren't enough,
	// even with the discard pile.
	Deal(player string, count int) bool

	// Hand returns the player's cards in any order.
	Hand(player string) []Card

	// NewRound collects all cards and shuffles them.
	NewRound()

	// Score returns what the player's cards are worth in blackjack.
	Score(player string) int

	// Discard puts one of the player's cards on the discard pile.
	Discard(player string, card Card)
}
