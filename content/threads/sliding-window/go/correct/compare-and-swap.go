// Replaces the list with CompareAndSwap. Don't ship it: every call copies the whole list.
package kata

import "sync/atomic"

type CallLimit struct {
	limit        int
	windowMillis int64
	clock        func() int64
	calls        atomic.Pointer[[]int64]
}

func NewCallLimit(limit int, windowMillis int64, clock func() int64) *CallLimit {
	l := &CallLimit{limit: limit, windowMillis: windowMillis, clock: clock}
	l.calls.Store(&[]int64{})
	return l
}

func (l *CallLimit) TryCall() bool {
	for {
		old := l.calls.Load()
		now := l.clock()
		var calls []int64
		for _, each := range *old {
			if now-each < l.windowMillis {
				calls = append(calls, each)
			}
		}
		if len(calls) >= l.limit {
			return false
		}
		calls = append(calls, now)
		if l.calls.CompareAndSwap(old, &calls) {
			return true
		}
	}
}
