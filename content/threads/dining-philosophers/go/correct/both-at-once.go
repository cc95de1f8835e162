// Takes both forks at once, or waits. Don't ship it: two neighbors can starve a philosopher.
package kata

import "sync"

type DiningTable struct {
	mu      sync.Mutex
	changed *sync.Cond
	taken   []bool
}

func NewDiningTable(seats int) *DiningTable {
	t := &DiningTable{taken: make([]bool, seats)}
	t.changed = sync.NewCond(&t.mu)
	return t
}

func (t *DiningTable) set(left, right int, taken bool) {
	t.taken[left], t.taken[right] = taken, taken
}

func (t *DiningTable) Dine(philosopher int, eat func()) {
	left, right := philosopher, (philosopher+1)%len(t.taken)
	t.mu.Lock()
	for t.taken[left] || t.taken[right] {
		t.changed.Wait()
	}
	t.set(left, right, true)
	t.mu.Unlock()

	eat()

	t.mu.Lock()
	t.set(left, right, false)
	t.mu.Unlock()
	t.changed.Broadcast()
}
