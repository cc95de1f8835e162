// Total has a value receiver: it copies the mutex without locking, and hangs if a Hit holds it at that moment.
package kata

import "sync"

type HitCounter struct {
	mu sync.Mutex
	n  int
}

func NewHitCounter() *HitCounter { return &HitCounter{} }
func (c *HitCounter) Hit() {
	c.mu.Lock()
	c.n++
	c.mu.Unlock()
}
func (c HitCounter) Total() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.n
}
