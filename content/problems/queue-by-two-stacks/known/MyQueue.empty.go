type StackQueue struct {
	push      func(int)
	pop, peek func() int
	size      int
}

func NewStackQueue() *StackQueue {
	queue := Constructor()
	return &StackQueue{push: queue.Push, pop: queue.Pop, peek: queue.Peek}
}

func (q *StackQueue) Enqueue(value int) {
	q.push(value)
	q.size++
}

func (q *StackQueue) Dequeue() int {
	if q.size == 0 {
		return -1
	}
	q.size--
	return q.pop()
}

func (q *StackQueue) Peek() int {
	if q.size == 0 {
		return -1
	}
	return q.peek()
}

func (q *StackQueue) Size() int {
	return q.size
}
