package main

import "time"

type Showing struct {
	seating  *Seating
	checkout *Checkout
}

var _ BoxOffice = (*Showing)(nil)

func NewShowing(rows []Row, now func() time.Time) *Showing {
	seating := NewSeating(rows)
	return &Showing{seating: seating, checkout: NewCheckout(seating, now)}
}

func (s *Showing) Buy(party Party, seatType SeatType) (Order, bool) {
	s.checkout.Expire()
	seats, ok := s.seating.Take(party.Size(), seatType)
	if !ok {
		return nil, false
	}
	return &Tickets{seats, totalPrice(party, seatType)}, true
}

func (s *Showing) Refund(order Order) {
	s.seating.Release(order.Seats())
}

func (s *Showing) Reserve(party Party, seatType SeatType) (Order, bool) {
	order, ok := s.Buy(party, seatType)
	if ok {
		s.checkout.Add(order)
	}
	return order, ok
}

func (s *Showing) Pay(order Order) bool {
	return s.checkout.Pay(order)
}
