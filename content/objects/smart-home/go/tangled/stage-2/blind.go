package main

type Blind struct {
	down bool
}

func (b *Blind) TurnOn() {}

func (b *Blind) TurnOff() {}

func (b *Blind) HeatTo(degrees int) {}

func (b *Blind) Open() {}

func (b *Blind) Close() {}

func (b *Blind) Raise() {
	b.down = false
}

func (b *Blind) Lower() {
	b.down = true
}

func (b *Blind) State() string {
	if b.down {
		return "down"
	}
	return "up"
}
