package main

type Showing struct{}

var _ BoxOffice = (*Showing)(nil)

func NewShowing(rows []Row) *Showing {
	return &Showing{}
}

func (s *Showing) Buy(party Party, seatType SeatType) (Order, bool) {
	panic("not implemented")
}

func (s *Showing) Refund(order Order) {
	panic("not implemented")
}
