package main

type TicketMachine struct{}

func (TicketMachine) Print() int {
	GetCounter().taken++
	return GetCounter().taken
}
