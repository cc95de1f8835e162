// append may reuse the old array, so one new subscriber can overwrite another.
package kata

import "sync/atomic"

type Topic struct {
	subscribers atomic.Pointer[[]func(string)]
}

func NewTopic() *Topic {
	t := &Topic{}
	t.subscribers.Store(new([]func(string)))
	return t
}

func (t *Topic) Subscribe(subscriber func(message string)) {
	for {
		old := t.subscribers.Load()
		longer := append(*old, subscriber)
		if t.subscribers.CompareAndSwap(old, &longer) {
			return
		}
	}
}

func (t *Topic) Publish(message string) {
	for _, subscriber := range *t.subscribers.Load() {
		subscriber(message)
	}
}
