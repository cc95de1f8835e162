// Spins on an atomic counter. Don't ship it: it burns CPU while it waits.
package kata

import (
	"runtime"
	"sync/atomic"
)

type ZeroEvenOdd struct {
	last int64
	step atomic.Int64
}

func NewZeroEvenOdd(last int) *ZeroEvenOdd {
	return &ZeroEvenOdd{last: int64(last)}
}

func (z *ZeroEvenOdd) at(step int64, print func(int), number int64) {
	for z.step.Load() != step {
		runtime.Gosched()
	}
	print(int(number))
	z.step.Add(1)
}

func (z *ZeroEvenOdd) Zero(print func(int)) {
	for i := int64(0); i < z.last; i++ {
		z.at(2*i, print, 0)
	}
}

func (z *ZeroEvenOdd) Even(print func(int)) {
	for i := int64(2); i <= z.last; i += 2 {
		z.at(2*i-1, print, i)
	}
}

func (z *ZeroEvenOdd) Odd(print func(int)) {
	for i := int64(1); i <= z.last; i += 2 {
		z.at(2*i-1, print, i)
	}
}
