package main

type CornerBakery struct {
	counter *TicketCounter
}

var _ Bakery = (*CornerBakery)(nil)

func NewCornerBakery() *CornerBakery {
	return &CornerBakery{counter: &TicketCounter{}}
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

func (b CornerBakery) BeginDay() {
	b.counter = &TicketCounter{}
}
