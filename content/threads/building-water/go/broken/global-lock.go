// All objects share one lock, so an oxygen atom that waits in one of them blocks the others.
package kata

import "sync"

var mu sync.Mutex

type Water struct {
	atoms chan chan struct{}
}

func NewWater() *Water {
	return &Water{atoms: make(chan chan struct{})}
}

func (w *Water) Hydrogen(bond func()) {
	turn := make(chan struct{})
	w.atoms <- turn
	<-turn
	bond()
	turn <- struct{}{}
}

func (w *Water) Oxygen(bond func()) {
	mu.Lock()
	defer mu.Unlock()
	first, second := <-w.atoms, <-w.atoms
	bond()
	for _, turn := range []chan struct{}{first, second} {
		turn <- struct{}{}
		<-turn
	}
}
