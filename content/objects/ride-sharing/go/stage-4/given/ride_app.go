package main

type RideApp interface {
	// Report tells you where a driver is now. Drivers start working with their first report.
	Report(driver string, block int)

	// Request sends the closest driver with room. It returns the name, or false if nobody has room.
	Request(ride Ride) (string, bool)

	// Finish means that the rider has arrived, and leaves the car.
	// It returns the price in dollars.
	Finish(ride Ride) int

	// Decline sends another driver instead. It returns the name, or false if nobody is left.
	Decline(ride Ride) (string, bool)
}
