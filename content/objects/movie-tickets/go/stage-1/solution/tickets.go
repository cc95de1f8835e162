package main

// Tickets is an Order. It's used as a pointer, so two orders for the same seats are never equal.
type Tickets struct {
	seats []Seat
}

func (t *Tickets) Seats() []Seat {
	return t.seats
}
