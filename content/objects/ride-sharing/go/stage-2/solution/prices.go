package main

const (
	privateRate = 2
	surgeBelow  = 2
)

// fare returns what a ride costs, in dollars.
func fare(ride Ride, freeDrivers int) int {
	rate := privateRate
	if freeDrivers < surgeBelow {
		rate *= 2
	}
	return rate * distance(ride.From, ride.To)
}
