package main

import "fmt"

type Heater struct {
	degrees int
}

func (h Heater) HeatTo(degrees int) {
	h.degrees = degrees
}

func (h *Heater) State() string {
	return fmt.Sprintf("at %d degrees", h.degrees)
}
