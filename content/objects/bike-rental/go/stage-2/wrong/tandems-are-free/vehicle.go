package main

import "fmt"

type Vehicle struct {
	Name       string
	Equipment  []string
	hourlyRate int
	minHours   int
}

// NewVehicle returns a vehicle with everything that comes with it.
func NewVehicle(kind Kind) Vehicle {
	switch kind {
	case KindBike:
		return Vehicle{Name: "bike", Equipment: []string{"helmet", "lock"}, hourlyRate: 5, minHours: 1}
	case KindKayak:
		return Vehicle{Name: "kayak", Equipment: []string{"paddle", "life vest"}, hourlyRate: 8, minHours: 2}
	case KindTandem:
		return Vehicle{Name: "tandem", Equipment: []string{"helmet", "helmet", "lock"}, minHours: 1}
	default:
		panic(fmt.Sprintf("unknown kind %d", kind))
	}
}

func (v Vehicle) Price(hours int) int {
	if hours < v.minHours {
		hours = v.minHours
	}
	return v.hourlyRate * hours
}
