// Each permit is a token in a channel that never fills up. Empty tokens take no memory.
package kata

import "math"

type Permits struct {
	tokens chan struct{}
}

func NewPermits(available int) *Permits {
	p := &Permits{make(chan struct{}, math.MaxInt)}
	for i := 0; i < available; i++ {
		p.Release()
	}
	return p
}

func (p *Permits) Acquire() {
	<-p.tokens
}

func (p *Permits) TryAcquire() bool {
	select {
	case <-p.tokens:
		return true
	default:
		return false
	}
}

func (p *Permits) Release() {
	p.tokens <- struct{}{}
}
