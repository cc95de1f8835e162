package main

type CornerBakery struct {
	machine TicketMachine
	sign    Sign
}

var _ Bakery = (*CornerBakery)(nil)

func NewCornerBakery() *CornerBakery {
	GetCounter().Reset()
	return &CornerBakery{}
}

func (b *CornerBakery) TakeNumber() int {
	return b.machine.Print()
}

func (b *CornerBakery) CallNext() (int, bool) {
	if GetCounter().called == GetCounter().taken {
		return 0, false
	}
	GetCounter().called++
	return GetCounter().called, true
}

func (b *CornerBakery) Sign() string {
	return b.sign.Text()
}

func (b *CornerBakery) BeginDay() {
	GetCounter().Reset()
}
