package main

type TicketMachine struct{}

func (TicketMachine) Print(shop int) int {
	GetCounter(shop).taken++
	return GetCounter(shop).taken
}
