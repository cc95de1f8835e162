package main

type Lock struct {
	closed bool
}

func (l *Lock) TurnOn() {}

func (l *Lock) TurnOff() {}

func (l *Lock) HeatTo(degrees int) {}

func (l *Lock) Open() {
	l.closed = false
}

func (l *Lock) Close() {
	l.closed = true
}

func (l *Lock) Raise() {}

func (l *Lock) Lower() {}

func (l *Lock) State() string {
	if l.closed {
		return "closed"
	}
	return "open"
}
