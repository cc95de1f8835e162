package main

type CardTable struct{}

var _ Table = (*CardTable)(nil)

func NewCardTable(cards []Card, shuffler Shuffler) *CardTable {
	return &CardTable{}
}

func (t *CardTable) Deal(player string, count int) bool {
	panic("not implemented")
}

func (t *CardTable) Hand(player string) []Card {
	panic("not implemented")
}

func (t *CardTable) NewRound() {
	panic("not implemented")
}

func (t *CardTable) Score(player string) int {
	panic("not implemented")
}

func (t *CardTable) Discard(player string, card Card) {
	panic("not implemented")
}
