package main

// Kind is what a device is.
type Kind int

const (
	KindLamp Kind = iota
	KindHeater
	KindLock
)
