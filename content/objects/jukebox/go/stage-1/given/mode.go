package main

// Mode decides which song plays first.
type Mode int

const (
	ModeFirstCome Mode = iota
	ModePopular
)
