// Spins on an atomic counter. Don't ship it: it burns CPU while it waits.
package kata

import (
	"runtime"
	"sync/atomic"
)

type Steps struct {
	done atomic.Int32
}

func NewSteps() *Steps {
	return &Steps{}
}

func (s *Steps) step(number int32, print func()) {
	for s.done.Load() != number {
		runtime.Gosched()
	}
	print()
	s.done.Add(1)
}

func (s *Steps) First(print func())  { s.step(0, print) }
func (s *Steps) Second(print func()) { s.step(1, print) }
func (s *Steps) Third(print func())  { s.step(2, print) }
