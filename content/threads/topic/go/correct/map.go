// A sync.Map with numbered keys. Don't ship it: a new subscriber may get an older message.
package kata

import (
	"sync"
	"sync/atomic"
)

type Topic struct {
	last        atomic.Uint32
	subscribers sync.Map
}

func NewTopic() *Topic {
	return &Topic{}
}

func (t *Topic) Subscribe(subscriber func(message string)) {
	t.subscribers.Store(t.last.Add(1), subscriber)
}

func (t *Topic) Publish(message string) {
	t.subscribers.Range(func(_, subscriber any) bool {
		subscriber.(func(string))(message)
		return true
	})
}
