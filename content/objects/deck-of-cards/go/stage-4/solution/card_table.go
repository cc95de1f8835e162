package main

type CardTable struct {
	cards    []Card
	shuffler Shuffler
	deck     *Deck
	hands    map[string][]Card
}

var _ Table = (*CardTable)(nil)

func NewCardTable(cards []Card, shuffler Shuffler) *CardTable {
	t := &CardTable{cards: append([]Card(nil), cards...), shuffler: shuffler}
	t.NewRound()
	return t
}

func (t *CardTable) Deal(player string, count int) bool {
	if count > t.deck.Len() {
		return false
	}
	for i := 0; i < count; i++ {
		t.hands[player] = append(t.hands[player], t.deck.Draw())
	}
	return true
}

func (t *CardTable) Hand(player string) []Card {
	return append([]Card(nil), t.hands[player]...)
}

func (t *CardTable) NewRound() {
	t.hands = map[string][]Card{}
	t.deck = NewDeck(t.cards, t.shuffler)
}

func (t *CardTable) Score(player string) int {
	return blackjackScore(t.hands[player])
}

func (t *CardTable) Discard(player string, card Card) {
	hand := t.hands[player]
	for i, held := range hand {
		if held == card {
			t.hands[player] = append(hand[:i], hand[i+1:]...)
			t.deck.Discard(card)
			return
		}
	}
}
