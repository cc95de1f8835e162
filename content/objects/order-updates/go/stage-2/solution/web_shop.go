package main

// Messenger sends news such as "your order is on its way!" to a customer.
type Messenger interface {
	Tell(customer Customer, order int, news string)
}

type WebShop struct {
	messenger Messenger
	waiting   map[int]Customer
}

var _ Shop = (*WebShop)(nil)

// NewWebShop connects a shop to our provider.
func NewWebShop(mail MailServer, sms SMSGateway) *WebShop {
	return NewWebShopWith(PhoneFirst{text: TextMessenger{sms}, email: EmailMessenger{mail}})
}

// NewWebShopWith takes any messenger, such as a fake in a test.
func NewWebShopWith(messenger Messenger) *WebShop {
	return &WebShop{messenger: messenger, waiting: map[int]Customer{}}
}

func (s *WebShop) Place(order int, customer Customer) {
	s.waiting[order] = customer
	s.messenger.Tell(customer, order, "we got your order!")
}

func (s *WebShop) Ship(order int) {
	customer := s.waiting[order]
	delete(s.waiting, order)
	s.messenger.Tell(customer, order, "your order is on its way!")
}

func (s *WebShop) Cancel(order int) bool {
	customer, ok := s.waiting[order]
	if !ok {
		return false
	}
	delete(s.waiting, order)
	s.messenger.Tell(customer, order, "your order is canceled!")
	return true
}
