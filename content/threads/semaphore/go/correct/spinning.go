// Retries until it gets a permit. Don't ship it: it burns CPU while it waits.
package kata

import (
	"runtime"
	"sync/atomic"
)

type Permits struct {
	available atomic.Int64
}

func NewPermits(available int) *Permits {
	p := &Permits{}
	p.available.Store(int64(available))
	return p
}

func (p *Permits) Acquire() {
	for !p.TryAcquire() {
		runtime.Gosched()
	}
}

func (p *Permits) TryAcquire() bool {
	for {
		available := p.available.Load()
		if available == 0 {
			return false
		}
		if p.available.CompareAndSwap(available, available-1) {
			return true
		}
	}
}

func (p *Permits) Release() {
	p.available.Add(1)
}
