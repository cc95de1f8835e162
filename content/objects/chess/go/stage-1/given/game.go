package main

type Game interface {
	// Move moves a piece and captures what's on its new square.
	// It returns false, and changes nothing, if the move isn't allowed.
	Move(from, to Square) bool
}
