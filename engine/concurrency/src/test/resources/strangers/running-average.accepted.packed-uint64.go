package kata

import "sync/atomic"

// The high 44 bits hold the sum, and the low 20 the count.
type Average struct{ packed atomic.Uint64 }

func NewAverage() *Average { return &Average{} }

func (a *Average) Add(millis int) { a.packed.Add(uint64(millis)<<20 + 1) }

func (a *Average) Get() float64 {
	packed := a.packed.Load()
	if packed == 0 {
		return 0
	}
	return float64(packed>>20) / float64(packed&(1<<20-1))
}
