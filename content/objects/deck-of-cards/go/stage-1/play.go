package main

import (
	"fmt"
	"sort"
	"strings"
)

var onsiteCards, onsiteCardNames = onsiteAllCards()

func onsiteAllCards() (map[string]Card, map[Card]string) {
	cards, names := map[string]Card{}, map[Card]string{}
	for r, rank := range strings.Fields("A 2 3 4 5 6 7 8 9 10 J Q K Joker") {
		for s, suit := range []string{"♣", "♦", "♥", "♠", ""} {
			card := Card{Rank(r + 1), Suit(s)}
			cards[rank+suit], names[card] = card, rank+suit
		}
	}
	return cards, names
}

// onsiteShuffler puts the cards in the order of the setup, even if some of them are missing.
type onsiteShuffler []Card

func (order onsiteShuffler) Shuffle(cards []Card) []Card {
	left := map[Card]int{}
	for _, card := range cards {
		left[card]++
	}
	shuffled := []Card{}
	for _, card := range order {
		if left[card] > 0 {
			left[card]--
			shuffled = append(shuffled, card)
		}
	}
	return shuffled
}

func onsiteHand(cards []Card) string {
	if len(cards) == 0 {
		return "nothing"
	}
	hand := append([]Card{}, cards...)
	sort.Slice(hand, func(a, b int) bool {
		if hand[a].Rank != hand[b].Rank {
			return hand[a].Rank < hand[b].Rank
		}
		return hand[a].Suit < hand[b].Suit
	})
	var names []string
	for _, card := range hand {
		name, ok := onsiteCardNames[card]
		if !ok {
			name = fmt.Sprintf("Card{%d, %d}", card.Rank, card.Suit)
		}
		names = append(names, name)
	}
	return strings.Join(names, " ")
}

func onsitePlay(setup string) onsiteActs {
	var order, reversed []Card
	for _, name := range strings.Fields(setup) {
		order = append(order, onsiteCards[name])
		reversed = append([]Card{onsiteCards[name]}, reversed...)
	}
	var table Table = NewCardTable(reversed, onsiteShuffler(order))
	return onsiteActs{
		`(\w+) (?P<outcome>gets|can't get) (\d+) cards?`: func(words []string) string {
			if table.Deal(words[0], onsiteNumber(words[1])) {
				return "gets"
			}
			return "can't get"
		},
		`(\w+) holds (?P<outcome>.+)`: func(words []string) string {
			return onsiteHand(table.Hand(words[0]))
		},
		`A new round starts`: func(words []string) string {
			table.NewRound()
			return ""
		},
	}
}
