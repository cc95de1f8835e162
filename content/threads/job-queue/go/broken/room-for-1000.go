// The channel has room for 1,000 jobs. If nobody takes them, the next Put waits.
package kata

import "sync"

type JobQueue struct {
	mu     sync.RWMutex
	closed bool
	jobs   chan string
}

func NewJobQueue() *JobQueue {
	return &JobQueue{jobs: make(chan string, 1000)}
}

func (q *JobQueue) Put(job string) bool {
	q.mu.RLock()
	defer q.mu.RUnlock()
	if q.closed {
		return false
	}
	q.jobs <- job
	return true
}

func (q *JobQueue) Take() (string, bool) {
	job, ok := <-q.jobs
	return job, ok
}

func (q *JobQueue) Close() {
	q.mu.Lock()
	defer q.mu.Unlock()
	if !q.closed {
		q.closed = true
		close(q.jobs)
	}
}
