package main

type Dispatcher struct{}

var _ RideApp = (*Dispatcher)(nil)

func NewDispatcher() *Dispatcher {
	return &Dispatcher{}
}

func (d *Dispatcher) Report(driver string, block int) {
	panic("not implemented")
}

func (d *Dispatcher) Request(ride Ride) (string, bool) {
	panic("not implemented")
}

func (d *Dispatcher) Finish(ride Ride) {
	panic("not implemented")
}
