// Put unlocks between looking and adding, so two goroutines can add the same key twice.
package kata

import (
	"container/list"
	"sync"
)

type entry struct {
	key   string
	value int
}

type LruCache struct {
	mu       sync.Mutex
	capacity int
	entries  map[string]*list.Element
	order    list.List
}

func NewLruCache(capacity int) *LruCache {
	return &LruCache{capacity: capacity, entries: map[string]*list.Element{}}
}

func (c *LruCache) Get(key string) (int, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if e, ok := c.entries[key]; ok {
		c.order.MoveToFront(e)
		return e.Value.(entry).value, true
	}
	return 0, false
}

func (c *LruCache) update(key string, value int) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	e, ok := c.entries[key]
	if ok {
		e.Value = entry{key, value}
		c.order.MoveToFront(e)
	}
	return ok
}

func (c *LruCache) Put(key string, value int) {
	if c.update(key, value) {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.entries[key] = c.order.PushFront(entry{key, value})
	if c.order.Len() > c.capacity {
		delete(c.entries, c.order.Remove(c.order.Back()).(entry).key)
	}
}
