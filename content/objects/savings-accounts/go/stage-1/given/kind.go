package main

// Kind is what kind of account somebody opens.
type Kind int

const (
	KindChecking Kind = iota
	KindFixed
)
