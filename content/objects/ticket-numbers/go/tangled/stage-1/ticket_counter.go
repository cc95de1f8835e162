package main

import "sync"

type TicketCounter struct {
	taken  int
	called int
}

var (
	instance *TicketCounter
	once     sync.Once
)

func GetCounter() *TicketCounter {
	once.Do(func() { instance = &TicketCounter{} })
	return instance
}

func (c *TicketCounter) Reset() {
	c.taken = 0
	c.called = 0
}
