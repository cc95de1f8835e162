// One goroutine owns the number and serves requests. Don't ship it: that goroutine leaks.
package kata

type HitCounter struct {
	hit   chan struct{}
	total chan int
}

func NewHitCounter() *HitCounter {
	c := &HitCounter{hit: make(chan struct{}), total: make(chan int)}
	go c.run()
	return c
}

func (c *HitCounter) run() {
	hits := 0
	for {
		select {
		case <-c.hit:
			hits++
		case c.total <- hits:
		}
	}
}

func (c *HitCounter) Hit() {
	c.hit <- struct{}{}
}

func (c *HitCounter) Total() int {
	return <-c.total
}
