// A channel is the lock. Don't ship it: after a long pause, it adds tokens one at a time.
package kata

type TokenBucket struct {
	capacity     int
	refillMillis int64
	clock        func() int64
	lock         chan struct{}
	tokens       int
	refilled     int64
}

func NewTokenBucket(capacity int, refillMillis int64, clock func() int64) *TokenBucket {
	return &TokenBucket{
		capacity:     capacity,
		refillMillis: refillMillis,
		clock:        clock,
		lock:         make(chan struct{}, 1),
		tokens:       capacity,
	}
}

func (b *TokenBucket) TryTake() bool {
	b.lock <- struct{}{}
	defer func() { <-b.lock }()
	for now := b.clock(); b.refilled+b.refillMillis <= now; b.refilled += b.refillMillis {
		if b.tokens < b.capacity {
			b.tokens++
		}
	}
	if b.tokens == 0 {
		return false
	}
	b.tokens--
	return true
}
