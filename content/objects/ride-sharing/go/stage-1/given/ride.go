package main

// Ride is a rider's request to go from one block to another.
type Ride struct {
	Rider    string
	From, To int
}
