package main

type CardTable struct {
	shuffler Shuffler
	cards    []Card
	next     int
	hands    map[string][]Card
}

func NewCardTable(cards []Card, shuffler Shuffler) *CardTable {
	t := &CardTable{shuffler: shuffler, cards: cards}
	t.NewRound()
	return t
}

func (t *CardTable) Deal(player string, count int) bool {
	if t.next+count > len(t.cards) {
		return false
	}
	for i := 0; i < count; i++ {
		card := t.cards[t.next]
		t.next++
		t.hands[player] = append(t.hands[player], card)
	}
	return true
}

func (t *CardTable) Hand(player string) []Card {
	return t.hands[player]
}

func (t *CardTable) NewRound() {
	t.cards = t.shuffler.Shuffle(t.cards)
	t.next = 0
	t.hands = map[string][]Card{}
}
