package main

import "fmt"

type Heater struct {
	degrees int
}

func (h *Heater) TurnOn() {}

func (h *Heater) TurnOff() {}

func (h *Heater) HeatTo(degrees int) {
	h.degrees = degrees
}

func (h *Heater) Open() {}

func (h *Heater) Close() {}

func (h *Heater) Raise() {}

func (h *Heater) Lower() {}

func (h *Heater) State() string {
	return fmt.Sprintf("at %d degrees", h.degrees)
}
