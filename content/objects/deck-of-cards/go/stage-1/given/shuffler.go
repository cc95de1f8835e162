package main

type Shuffler interface {
	// Shuffle returns a shuffled copy. Its first card is the top one.
	Shuffle(cards []Card) []Card
}
