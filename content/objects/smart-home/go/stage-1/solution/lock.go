package main

type Lock struct {
	closed bool
}

func (l *Lock) Open() {
	l.closed = false
}

func (l *Lock) Close() {
	l.closed = true
}

func (l *Lock) State() string {
	if l.closed {
		return "closed"
	}
	return "open"
}
