package main

// Order is what a customer bought.
type Order interface {
	// Seats returns the seats from left to right.
	Seats() []Seat

	// Price is in dollars.
	Price() int
}
