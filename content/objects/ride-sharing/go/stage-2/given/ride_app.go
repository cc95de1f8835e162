package main

type RideApp interface {
	// Report tells you where a driver is now. Drivers start working with their first report.
	Report(driver string, block int)

	// Request sends the closest free driver. It returns the name, or false if nobody is free.
	Request(ride Ride) (string, bool)

	// Finish means that the rider has arrived, and the driver is free again.
	// It returns the price in dollars.
	Finish(ride Ride) int
}
