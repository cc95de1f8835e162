package main

type Counter interface {
	// Accepts reports whether this service takes a parcel of this weight.
	Accepts(service Service, grams int) bool

	// Price returns the price in cents of a parcel that the service accepts.
	Price(service Service, grams int) int

	// Days returns the delivery time of a parcel that the service accepts.
	Days(service Service, grams int) int

	// Cheapest returns the cheapest service that accepts this weight, or false if none does.
	Cheapest(grams int) (Service, bool)
}
