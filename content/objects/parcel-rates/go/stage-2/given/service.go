package main

// Service is how a parcel travels.
type Service int

const (
	ServiceLocker Service = iota
	ServiceCourier
	ServiceLetter
)
