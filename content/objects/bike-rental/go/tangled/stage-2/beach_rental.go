package main

import "fmt"

type BeachRental struct {
	rented map[string]Vehicle
	number int
}

var _ Rental = (*BeachRental)(nil)

func NewBeachRental() *BeachRental {
	return &BeachRental{rented: map[string]Vehicle{}}
}

func (r *BeachRental) Rent(customer string, kind Kind) []string {
	r.number++
	vehicle := Vehicle{minHours: 1}
	switch kind {
	case KindBike:
		vehicle.name = fmt.Sprintf("bike %d", r.number)
		vehicle.hourlyRate = 5
		vehicle.equipment = []string{"helmet", "lock"}
	case KindKayak:
		vehicle.name = fmt.Sprintf("kayak %d", r.number)
		vehicle.hourlyRate = 8
		vehicle.minHours = 2
		vehicle.equipment = []string{"paddle", "life vest"}
	case KindTandem:
		vehicle.name = fmt.Sprintf("tandem %d", r.number)
		vehicle.hourlyRate = 9
		vehicle.equipment = []string{"helmet", "helmet", "lock"}
	}
	r.rented[customer] = vehicle
	return append([]string{vehicle.name}, vehicle.equipment...)
}

func (r *BeachRental) Swap(customer string, kind Kind) []string {
	r.number++
	other := Vehicle{minHours: 1}
	switch kind {
	case KindBike:
		other.name = fmt.Sprintf("bike %d", r.number)
		other.hourlyRate = 5
		other.equipment = []string{"helmet", "lock"}
	case KindKayak:
		other.name = fmt.Sprintf("kayak %d", r.number)
		other.hourlyRate = 8
		other.minHours = 2
		other.equipment = []string{"paddle", "life vest"}
	case KindTandem:
		other.name = fmt.Sprintf("tandem %d", r.number)
		other.hourlyRate = 9
		other.equipment = []string{"helmet", "helmet", "lock"}
	}
	r.rented[customer] = other
	return append([]string{other.name}, other.equipment...)
}

func (r *BeachRental) GiveBack(customer string, hours int) int {
	vehicle := r.rented[customer]
	delete(r.rented, customer)
	if hours < vehicle.minHours {
		hours = vehicle.minHours
	}
	return vehicle.hourlyRate * hours
}

func (r *BeachRental) Quote(kind Kind, hours int) int {
	asked := Vehicle{minHours: 1}
	switch kind {
	case KindBike:
		asked.hourlyRate = 5
	case KindKayak:
		asked.hourlyRate = 8
		asked.minHours = 2
	case KindTandem:
		asked.hourlyRate = 9
	}
	if hours < asked.minHours {
		hours = asked.minHours
	}
	return asked.hourlyRate * hours
}
