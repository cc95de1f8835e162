package main

const goal = 21

// blackjackScore returns the highest total that isn't over 21, or the lowest one if all of them are.
func blackjackScore(hand []Card) int {
	possible := totals(hand)
	for total := goal; total >= 0; total-- {
		if possible[total] {
			return total
		}
	}
	lowest := goal + 1
	for !possible[lowest] {
		lowest++
	}
	return lowest
}

// totals returns everything that a hand can be worth.
func totals(hand []Card) map[int]bool {
	possible := map[int]bool{0: true}
	for _, card := range hand {
		next := map[int]bool{}
		for total := range possible {
			for _, value := range points(card.Rank) {
				next[total+value] = true
			}
		}
		possible = next
	}
	return possible
}

// points returns everything that a card can be worth.
func points(rank Rank) []int {
	switch rank {
	case Ace:
		return []int{1, 11}
	case Jack, Queen, King:
		return []int{10}
	case Joker:
		return []int{1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11}
	default:
		return []int{int(rank)}
	}
}
