package main

import "time"

const timeToPay = 10

// Checkout has the orders that customers haven't paid for yet.
type Checkout struct {
	seating   *Seating
	now       func() time.Time
	deadlines map[Order]time.Time
}

func NewCheckout(seating *Seating, now func() time.Time) *Checkout {
	return &Checkout{seating: seating, now: now, deadlines: map[Order]time.Time{}}
}

func (c *Checkout) Add(order Order) {
	c.deadlines[order] = c.now().Add(timeToPay)
}

func (c *Checkout) Pay(order Order) bool {
	c.Expire()
	_, ok := c.deadlines[order]
	delete(c.deadlines, order)
	return ok
}

// Expire frees the seats of customers who took too long.
func (c *Checkout) Expire() {
	now := c.now()
	for order, deadline := range c.deadlines {
		if now.After(deadline) {
			delete(c.deadlines, order)
			c.seating.Release(order.Seats())
		}
	}
}
