package main

import "fmt"

type Device interface {
	State() string
}

func NewDevice(kind Kind) Device {
	switch kind {
	case KindLamp:
		return &Lamp{}
	case KindHeater:
		return &Heater{degrees: 21}
	case KindLock:
		return &Lock{}
	default:
		panic(fmt.Sprintf("unknown kind %d", kind))
	}
}
