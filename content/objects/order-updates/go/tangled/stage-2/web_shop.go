package main

import "strconv"

type WebShop struct {
	mail      MailServer
	sms       SMSGateway
	customers map[int]Customer
	states    map[int]string
}

var _ Shop = (*WebShop)(nil)

func NewWebShop(mail MailServer, sms SMSGateway) *WebShop {
	return &WebShop{mail: mail, sms: sms, customers: map[int]Customer{}, states: map[int]string{}}
}

func (s *WebShop) Place(order int, customer Customer) {
	s.customers[order] = customer
	s.states[order] = "placed"
	if customer.Phone == "" {
		hi := "Hi " + customer.Name + ", "
		s.mail.Deliver(customer.Email, "Order "+strconv.Itoa(order), hi+"we got your order!")
	} else {
		s.sms.Text(customer.Phone, "Order "+strconv.Itoa(order)+": we got your order!")
	}
}

func (s *WebShop) Ship(order int) {
	s.states[order] = "shipped"
	customer := s.customers[order]
	if customer.Phone == "" {
		hi := "Hi " + customer.Name + ", "
		s.mail.Deliver(customer.Email, "Order "+strconv.Itoa(order), hi+"your order is on its way!")
	} else {
		s.sms.Text(customer.Phone, "Order "+strconv.Itoa(order)+": your order is on its way!")
	}
}

func (s *WebShop) Cancel(order int) bool {
	if s.states[order] != "placed" {
		return false
	}
	s.states[order] = "canceled"
	customer := s.customers[order]
	if customer.Phone == "" {
		hi := "Hi " + customer.Name + ", "
		s.mail.Deliver(customer.Email, "Order "+strconv.Itoa(order), hi+"your order is canceled!")
	} else {
		s.sms.Text(customer.Phone, "Order "+strconv.Itoa(order)+": your order is canceled!")
	}
	return true
}
