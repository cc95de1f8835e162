package main

import "fmt"

type EmailMessenger struct {
	server MailServer
}

func (m EmailMessenger) Tell(customer Customer, order int, news string) {
	m.server.Deliver(customer.Email, fmt.Sprintf("Order %d", order), "Hi "+customer.Name+", "+news)
}
