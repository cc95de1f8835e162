// Get deletes first, and puts a fresh entry back. In between, others miss the fresh value.
package kata

import "sync"

type entry struct {
	value int
	born  int64
}

type ExpiringCache struct {
	entries sync.Map
	life    int64
	clock   func() int64
}

func NewExpiringCache(life int64, clock func() int64) *ExpiringCache {
	return &ExpiringCache{life: life, clock: clock}
}

func (c *ExpiringCache) Get(key string) (int, bool) {
	v, ok := c.entries.Load(key)
	if !ok {
		return 0, false
	}
	if e := v.(*entry); c.clock()-e.born < c.life {
		return e.value, true
	}
	if cur, ok := c.entries.LoadAndDelete(key); ok && cur != v {
		c.entries.LoadOrStore(key, cur)
	}
	return 0, false
}

func (c *ExpiringCache) Put(key string, value int) { c.entries.Store(key, &entry{value, c.clock()}) }
