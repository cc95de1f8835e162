package main

// TicketCounter has the numbers of one day in one shop. Its zero value is ready to use.
type TicketCounter struct {
	taken  int
	called int
}

func (c *TicketCounter) Take() int {
	c.taken++
	return c.taken
}

func (c *TicketCounter) Call() (int, bool) {
	if c.Waiting() == 0 {
		return 0, false
	}
	c.called++
	return c.called, true
}

// Called returns the last number that was called, or 0.
func (c *TicketCounter) Called() int {
	return c.called
}

func (c *TicketCounter) Waiting() int {
	return c.taken - c.called
}
