// Cars pass a turnstile one by one. Whoever waits for the bridge blocks it.
package kata

import "sync"

type Bridge struct {
	turnstile chan struct{} // unlike a mutex, a channel serves waiting goroutines in order
	bridge    sync.Mutex
	sides     [2]side
}

type side struct {
	sync.Mutex
	cars int
}

func NewBridge() *Bridge {
	return &Bridge{turnstile: make(chan struct{}, 1)}
}

func (b *Bridge) Eastbound(drive func()) { b.cross(&b.sides[0], drive) }
func (b *Bridge) Westbound(drive func()) { b.cross(&b.sides[1], drive) }

func (b *Bridge) cross(s *side, drive func()) {
	b.turnstile <- struct{}{}
	s.Lock()
	s.cars++
	if s.cars == 1 {
		b.bridge.Lock()
	}
	s.Unlock()
	<-b.turnstile

	drive()

	s.Lock()
	s.cars--
	if s.cars == 0 {
		b.bridge.Unlock()
	}
	s.Unlock()
}
