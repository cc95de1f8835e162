package main

type Tickets struct {
	seats []Seat
}

func (t *Tickets) Seats() []Seat {
	return t.seats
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

func (s *Showing) Buy(people int) (Order, bool) {
	for _, row := range s.rows {
		free := 0
		for j, taken := range s.taken[row.Letter] {
			free++
			if taken {
				free = 0
			}
			if free == people {
				var seats []Seat
				for k := j - free + 1; k <= j; k++ {
					s.taken[row.Letter][k] = true
					seats = append(seats, Seat{row.Letter, k + 1})
				}
				return &Tickets{seats}, true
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
