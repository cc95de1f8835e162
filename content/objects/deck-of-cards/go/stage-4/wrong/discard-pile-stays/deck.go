package main

// Deck is a shuffled deck, face down, and its discard pile.
type Deck struct {
	cards     []Card
	discarded []Card
	shuffler  Shuffler
}

func NewDeck(cards []Card, shuffler Shuffler) *Deck {
	return &Deck{cards: shuffler.Shuffle(cards), shuffler: shuffler}
}

// Len returns how many cards can be drawn.
func (d *Deck) Len() int {
	return len(d.cards) + len(d.discarded)
}

func (d *Deck) Draw() Card {
	if len(d.cards) == 0 {
		d.cards = d.shuffler.Shuffle(d.discarded)
	}
	top := d.cards[0]
	d.cards = d.cards[1:]
	return top
}

func (d *Deck) Discard(card Card) {
	d.discarded = append(d.discarded, card)
}
