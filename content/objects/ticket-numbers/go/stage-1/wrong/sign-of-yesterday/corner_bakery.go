package main

type CornerBakery struct {
	counter, shown *TicketCounter
}

var _ Bakery = (*CornerBakery)(nil)

func NewCornerBakery() *CornerBakery {
	counter := &TicketCounter{}
	return &CornerBakery{counter: counter, shown: counter}
}

func (b *CornerBakery) TakeNumber() int {
	return b.counter.Take()
}

func (b *CornerBakery) CallNext() (int, bool) {
	return b.counter.Call()
}

func (b *CornerBakery) Sign() string {
	return signText(b.shown)
}

func (b *CornerBakery) BeginDay() {
	b.counter = &TicketCounter{}
}
