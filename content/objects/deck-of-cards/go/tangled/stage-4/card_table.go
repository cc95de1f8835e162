package main

type CardTable struct {
	shuffler Shuffler
	cards    []Card
	next     int
	all      []Card
	discards []Card
	jokers   map[string]int
	points   map[string]int
	aces     map[string]int
	hands    map[string][]Card
}

func NewCardTable(cards []Card, shuffler Shuffler) *CardTable {
	t := &CardTable{shuffler: shuffler, all: cards}
	t.NewRound()
	return t
}

func (t *CardTable) Deal(player string, count int) bool {
	if t.next+count > len(t.cards)+len(t.discards) {
		return false
	}
	for i := 0; i < count; i++ {
		if t.next == len(t.cards) {
			t.cards = t.shuffler.Shuffle(t.discards)
			t.discards = nil
			t.next = 0
		}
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
	t.cards = t.shuffler.Shuffle(t.all)
	t.discards = nil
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

func (t *CardTable) Discard(player string, card Card) {
	hand := t.hands[player]
	for i := range hand {
		if hand[i] == card {
			t.hands[player] = append(hand[:i], hand[i+1:]...)
			break
		}
	}
	t.discards = append(t.discards, card)
	switch card.Rank {
	case Ace:
		t.aces[player]--
		t.points[player]--
	case Jack, Queen, King:
		t.points[player] -= 10
	case Joker:
		t.jokers[player]--
		t.points[player]--
	default:
		t.points[player] -= int(card.Rank)
	}
}
