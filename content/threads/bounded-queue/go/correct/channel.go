// A buffered channel is what you'd use at work. Don't submit it: the task is to build your own.
package kata

type BoundedQueue struct {
	items chan string
}

func NewBoundedQueue(capacity int) *BoundedQueue {
	return &BoundedQueue{make(chan string, capacity)}
}

func (q *BoundedQueue) Put(item string) {
	q.items <- item
}

func (q *BoundedQueue) Take() string {
	return <-q.items
}
