package main

type Device interface {
	TurnOn()
	TurnOff()
	HeatTo(degrees int)
	Open()
	Close()
	State() string
}
