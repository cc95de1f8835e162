package main

type Showing struct {
	seating *Seating
}

var _ BoxOffice = (*Showing)(nil)

func NewShowing(rows []Row) *Showing {
	return &Showing{seating: NewSeating(rows)}
}

func (s *Showing) Buy(party Party, seatType SeatType) (Order, bool) {
	seats, ok := s.seating.Take(party.Size(), seatType)
	if !ok {
		return nil, false
	}
	return &Tickets{seats, totalPrice(party, seatType)}, true
}

func (s *Showing) Refund(order Order) {
	s.seating.Release(order.Seats())
}
