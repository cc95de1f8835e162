// A channel can be closed, too. The lock keeps Put from sending to a closed one.
package kata

import "sync"

type JobQueue struct {
	mu     sync.RWMutex
	closed bool
	in     chan string
	out    chan string
}

func NewJobQueue() *JobQueue {
	q := &JobQueue{in: make(chan string), out: make(chan string)}
	go forward(q.in, q.out)
	return q
}

// forward always receives, and closes out when it has sent the last job.
func forward(in <-chan string, out chan<- string) {
	var waiting []string
	for in != nil || len(waiting) > 0 {
		var send chan<- string // a nil channel is never ready
		var first string
		if len(waiting) > 0 {
			send, first = out, waiting[0]
		}
		select {
		case job, open := <-in:
			if open {
				waiting = append(waiting, job)
			} else {
				in = nil
			}
		case send <- first:
			waiting = waiting[1:]
		}
	}
	close(out)
}

func (q *JobQueue) Put(job string) bool {
	q.mu.RLock()
	defer q.mu.RUnlock()
	if q.closed {
		return false
	}
	q.in <- job
	return true
}

func (q *JobQueue) Take() (string, bool) {
	job, ok := <-q.out
	return job, ok
}

func (q *JobQueue) Close() {
	q.mu.Lock()
	defer q.mu.Unlock()
	if !q.closed {
		q.closed = true
		close(q.in)
	}
}
