// A waiter at small tables, and lock ordering at large ones. Don't ship it: ordering is enough.
package kata

import "sync"

type DiningTable struct {
	chairs chan struct{}
	forks  []sync.Mutex
}

func NewDiningTable(seats int) *DiningTable {
	return &DiningTable{make(chan struct{}, seats-1), make([]sync.Mutex, seats)}
}

func (t *DiningTable) Dine(philosopher int, eat func()) {
	if len(t.forks) > 3 {
		t.takeInOrder(philosopher, eat)
		return
	}
	t.chairs <- struct{}{}
	defer func() { <-t.chairs }()
	left, right := &t.forks[philosopher], &t.forks[(philosopher+1)%len(t.forks)]
	left.Lock()
	defer left.Unlock()
	right.Lock()
	defer right.Unlock()
	eat()
}

func (t *DiningTable) takeInOrder(philosopher int, eat func()) {
	first, second := philosopher, (philosopher+1)%len(t.forks)
	if second < first {
		first, second = second, first
	}
	for _, number := range []int{first, second} {
		t.forks[number].Lock()
		defer t.forks[number].Unlock()
	}
	eat()
}
