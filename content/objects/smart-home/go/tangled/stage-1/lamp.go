package main

type Lamp struct {
	on bool
}

func (l *Lamp) TurnOn() {
	l.on = true
}

func (l *Lamp) TurnOff() {
	l.on = false
}

func (l *Lamp) HeatTo(degrees int) {}

func (l *Lamp) Open() {}

func (l *Lamp) Close() {}

func (l *Lamp) State() string {
	if l.on {
		return "on"
	}
	return "off"
}
