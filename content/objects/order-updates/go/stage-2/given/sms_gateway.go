package main

// SMSGateway belongs to our provider.
type SMSGateway struct {
	network func(message string)
}

func (g SMSGateway) Text(phone, text string) {
	g.network("a text to " + phone + ": " + text)
}
