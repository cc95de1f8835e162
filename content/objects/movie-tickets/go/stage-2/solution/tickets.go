package main

// Tickets is an Order. It's used as a pointer, so two orders for the same seats are never equal.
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
