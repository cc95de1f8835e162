package main

type TicketCounter struct {
	taken  int
	called int
}

var instances []*TicketCounter

func GetCounter(shop int) *TicketCounter {
	return instances[shop]
}

func (c *TicketCounter) Reset() {
	c.taken = 0
	c.called = 0
}
