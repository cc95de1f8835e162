package main

type Showing struct {
	seating *Seating
}

var _ BoxOffice = (*Showing)(nil)

func NewShowing(rows []Row) *Showing {
	return &Showing{seating: NewSeating(rows)}
}

func (s *Showing) Buy(people int) (Order, bool) {
	seats, ok := s.seating.Take(people)
	if !ok {
		return nil, false
	}
	return &Tickets{seats}, true
}

func (s *Showing) Refund(order Order) {
	s.seating.Release(order.Seats())
}
