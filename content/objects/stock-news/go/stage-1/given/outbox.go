package main

// Outbox delivers messages to people and systems.
type Outbox struct {
	network func(message string)
}

func (o Outbox) Send(to, message string) {
	o.network(to + ": " + message)
}
