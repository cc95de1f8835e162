package main

// Row has seats with the numbers 1, 2, 3, and so on, from left to right.
type Row struct {
	Letter rune
	Seats  int
}

// Seat A1 is the leftmost one in row A.
type Seat struct {
	Row    rune
	Number int
}
