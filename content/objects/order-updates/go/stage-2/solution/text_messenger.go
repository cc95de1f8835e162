package main

import "fmt"

type TextMessenger struct {
	gateway SMSGateway
}

func (m TextMessenger) Tell(customer Customer, order int, news string) {
	m.gateway.Text(customer.Phone, fmt.Sprintf("Order %d: %s", order, news))
}
