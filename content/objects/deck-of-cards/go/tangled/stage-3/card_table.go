package main

type CardTable struct {
	shuffler Shuffler
	cards    []Card
	next     int
	jokers   map[string]int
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
		case Joker:
			t.jokers[player]++
			t.points[player]++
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
	t.jokers = map[string]int{}
	t.points = map[string]int{}
	t.aces = map[string]int{}
	t.hands = map[string][]Card{}
}

func (t *CardTable) Score(player string) int {
	score := t.points[player]
	if t.jokers[player] > 0 && score <= 21 {
		score += 10 * (t.jokers[player] + t.aces[player])
		if score > 21 {
			return 21
		}
		return score
	}
	if t.aces[player] > 0 && score <= 11 {
		return score + 10
	}
	return score
}
