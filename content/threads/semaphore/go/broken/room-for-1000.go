// The channel has room for 1,000 permits. After that, Release waits.
package kata

const permitsMax = 1000

type Permits struct {
	tokens chan struct{}
}

func NewPermits(available int) *Permits {
	p := &Permits{make(chan struct{}, permitsMax)}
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
