package main

type Shop interface {
	// Place places an order. No other order has its number.
	Place(order int, customer Customer)

	// Ship ships an order that was neither shipped nor canceled.
	Ship(order int)

	// Cancel reports whether the order could be canceled.
	Cancel(order int) bool
}
