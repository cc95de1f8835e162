package main

// PhoneFirst texts everyone who left a phone number, and emails the others.
type PhoneFirst struct {
	text, email Messenger
}

func (p PhoneFirst) Tell(customer Customer, order int, news string) {
	if customer.Phone != "" {
		p.text.Tell(customer, order, news)
		return
	}
	p.email.Tell(customer, order, news)
}
