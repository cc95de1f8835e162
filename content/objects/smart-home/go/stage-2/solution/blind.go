package main

type Blind struct {
	down bool
}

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
