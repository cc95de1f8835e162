package kata

type Permits struct{}

// NewPermits returns a semaphore with some permits, perhaps none.
func NewPermits(available int) *Permits {
	return &Permits{}
}

// Acquire waits for a permit, and takes it.
func (p *Permits) Acquire() {}

// TryAcquire takes a permit and returns true, or returns false if there is none. It never waits for
// one.
func (p *Permits) TryAcquire() bool {
	return false
}

// Release adds a permit. Their number has no upper limit.
func (p *Permits) Release() {}
