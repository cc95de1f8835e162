package main

var shared TicketCounter

type CornerBakery struct {
	counter *TicketCounter
}

var _ Bakery = (*CornerBakery)(nil)

func NewCornerBakery() *CornerBakery {
	shared = TicketCounter{}
	return &CornerBakery{counter: &shared}
}

func (b *CornerBakery) TakeNumber() int {
	return b.counter.Take()
}

func (b *CornerBakery) CallNext() (int, bool) {
	return b.counter.Call()
}

func (b *CornerBakery) Sign() string {
	return signText(b.counter)
}

func (b *CornerBakery) BeginDay() {
	b.counter = &TicketCounter{}
}
