package main

// Rental gives each customer one vehicle at a time. All prices are whole dollars.
type Rental interface {
	// Rent returns the vehicle with its number, such as "bike 1", and what comes with it.
	Rent(customer string, kind Kind) []string

	// Swap takes everything back, and returns what the customer gets instead.
	Swap(customer string, kind Kind) []string

	// GiveBack takes everything back, and returns the price.
	GiveBack(customer string, hours int) int

	// Quote returns what it would cost to rent a vehicle.
	Quote(kind Kind, hours int) int
}
