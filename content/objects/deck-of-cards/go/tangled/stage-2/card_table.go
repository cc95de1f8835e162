package main

type CardTable struct {
	shuffler Shuffler
	cards    []Card
	next     int
	points   map[string]int
	aces     map[string]int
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
		switch card.Rank {
		case Ace:
			t.aces[player]++
			t.points[player]++
		case Jack, Queen, King:
			t.points[player] += 10
		default:
			t.points[player] += int(card.Rank)
		}
	}
	return true
}

func (t *CardTable) Hand(player string) []Card {
	return t.hands[player]
}

func (t *CardTable) NewRound() {
	t.cards = t.shuffler.Shuffle(t.cards)
	t.next = 0
	t.points = map[string]int{}
	t.aces = map[string]int{}
	t.hands = map[string][]Card{}
}

func (t *CardTable) Score(player string) int {
	score := t.points[player]
	if t.aces[player] > 0 && score <= 11 {
		return score + 10
	}
	return score
}
