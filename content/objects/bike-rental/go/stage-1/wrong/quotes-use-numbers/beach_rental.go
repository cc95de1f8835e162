package main

import "fmt"

type BeachRental struct {
	rented     map[string]Vehicle
	lastNumber int
}

var _ Rental = (*BeachRental)(nil)

func NewBeachRental() *BeachRental {
	return &BeachRental{rented: map[string]Vehicle{}}
}

func (r *BeachRental) Rent(customer string, kind Kind) []string {
	vehicle := NewVehicle(kind)
	r.rented[customer] = vehicle
	r.lastNumber++
	label := fmt.Sprintf("%s %d", vehicle.Name, r.lastNumber)
	return append([]string{label}, vehicle.Equipment...)
}

func (r *BeachRental) Swap(customer string, kind Kind) []string {
	return r.Rent(customer, kind)
}

func (r *BeachRental) GiveBack(customer string, hours int) int {
	vehicle := r.rented[customer]
	delete(r.rented, customer)
	return vehicle.Price(hours)
}

func (r *BeachRental) Quote(kind Kind, hours int) int {
	r.lastNumber++
	return NewVehicle(kind).Price(hours)
}
