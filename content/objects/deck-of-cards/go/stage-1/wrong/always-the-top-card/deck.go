package main

// Deck is a shuffled deck, face down.
type Deck struct {
	cards []Card
}

func NewDeck(cards []Card, shuffler Shuffler) *Deck {
	return &Deck{cards: shuffler.Shuffle(cards)}
}

// Len returns how many cards can be drawn.
func (d *Deck) Len() int {
	return len(d.cards)
}

func (d Deck) Draw() Card {
	top := d.cards[0]
	d.cards = d.cards[1:]
	return top
}
