package main

import "time"

type Showing struct{}

var _ BoxOffice = (*Showing)(nil)

func NewShowing(rows []Row, now func() time.Time) *Showing {
	return &Showing{}
}

func (s *Showing) Buy(party Party, seatType SeatType) (Order, bool) {
	panic("not implemented")
}

func (s *Showing) Refund(order Order) {
	panic("not implemented")
}

func (s *Showing) Reserve(party Party, seatType SeatType) (Order, bool) {
	panic("not implemented")
}

func (s *Showing) Pay(order Order) bool {
	panic("not implemented")
}
