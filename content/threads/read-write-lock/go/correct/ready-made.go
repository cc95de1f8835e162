// sync.RWMutex is what you'd use at work. Don't submit it: the task is to build your own.
package kata

import "sync"

type SharedLock struct {
	mu sync.RWMutex
}

func NewSharedLock() *SharedLock { return &SharedLock{} }

func (l *SharedLock) LockRead()    { l.mu.RLock() }
func (l *SharedLock) UnlockRead()  { l.mu.RUnlock() }
func (l *SharedLock) LockWrite()   { l.mu.Lock() }
func (l *SharedLock) UnlockWrite() { l.mu.Unlock() }
