package main

// Rank starts at 1, so a number card's rank is its number.
type Rank int

const (
	Ace Rank = iota + 1
	Two
	Three
	Four
	Five
	Six
	Seven
	Eight
	Nine
	Ten
	Jack
	Queen
	King
	Joker
)

type Suit int

const (
	Clubs Suit = iota
	Diamonds
	Hearts
	Spades
	NoSuit // for jokers
)

type Card struct {
	Rank Rank
	Suit Suit
}
