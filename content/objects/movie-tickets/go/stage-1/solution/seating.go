package main

// Seating has the seats of one showing.
type Seating struct {
	rows  []Row
	taken map[Seat]bool
}

func NewSeating(rows []Row) *Seating {
	return &Seating{rows: rows, taken: map[Seat]bool{}}
}

// Take takes the first free seats side by side, row by row and from left to right.
func (s *Seating) Take(people int) ([]Seat, bool) {
	for _, row := range s.rows {
		if seats, ok := s.sideBySide(row, people); ok {
			for _, seat := range seats {
				s.taken[seat] = true
			}
			return seats, true
		}
	}
	return nil, false
}

func (s *Seating) Release(seats []Seat) {
	for _, seat := range seats {
		delete(s.taken, seat)
	}
}

func (s *Seating) sideBySide(row Row, people int) ([]Seat, bool) {
	var run []Seat
	for number := 1; number <= row.Seats && len(run) < people; number++ {
		seat := Seat{row.Letter, number}
		if s.taken[seat] {
			run = nil
			continue
		}
		run = append(run, seat)
	}
	return run, len(run) == people
}
