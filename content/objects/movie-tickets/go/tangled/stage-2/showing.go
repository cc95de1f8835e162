package main

type Tickets struct {
	seats []Seat
	price int
}

func (t *Tickets) Seats() []Seat {
	return t.seats
}

func (t *Tickets) Price() int {
	return t.price
}

type Showing struct {
	rows  []Row
	taken map[rune][]bool
}

func NewShowing(rows []Row) *Showing {
	s := &Showing{taken: map[rune][]bool{}}
	for _, row := range rows {
		s.rows = append(s.rows, row)
		s.taken[row.Letter] = make([]bool, row.Seats)
	}
	return s
}

func (s *Showing) Buy(party Party) (Order, bool) {
	price := 14*party.Adults + 9*party.Children
	for families := 1; families <= party.Size(); families++ {
		other := 38 * families
		if party.Adults > 2*families {
			other += 14 * (party.Adults - 2*families)
		}
		if party.Children > 3*families {
			other += 9 * (party.Children - 3*families)
		}
		if other < price {
			price = other
		}
	}
	for _, row := range s.rows {
		free := 0
		for j, taken := range s.taken[row.Letter] {
			free++
			if taken {
				free = 0
			}
			if free == party.Size() {
				var seats []Seat
				for k := j - free + 1; k <= j; k++ {
					s.taken[row.Letter][k] = true
					seats = append(seats, Seat{row.Letter, k + 1})
				}
				return &Tickets{seats, price}, true
			}
		}
	}
	return nil, false
}

func (s *Showing) Refund(order Order) {
	for _, seat := range order.Seats() {
		s.taken[seat.Row][seat.Number-1] = false
	}
}
