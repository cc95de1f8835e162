package main

type CornerBakery struct {
	machine TicketMachine
	sign    Sign
	shop    int
}

var _ Bakery = (*CornerBakery)(nil)

func NewCornerBakery() *CornerBakery {
	instances = append(instances, &TicketCounter{})
	return &CornerBakery{shop: len(instances) - 1}
}

func (b *CornerBakery) TakeNumber() int {
	return b.machine.Print(b.shop)
}

func (b *CornerBakery) CallNext() (int, bool) {
	if GetCounter(b.shop).called == GetCounter(b.shop).taken {
		return 0, false
	}
	GetCounter(b.shop).called++
	return GetCounter(b.shop).called, true
}

func (b *CornerBakery) Sign() string {
	return b.sign.Text(b.shop)
}

func (b *CornerBakery) BeginDay() {
	GetCounter(b.shop).Reset()
}
