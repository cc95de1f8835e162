package kata

type WorkerPool struct{}

// NewWorkerPool starts a pool. workers is how many tasks can run at the same time. It's at least 1.
func NewWorkerPool(workers int) *WorkerPool {
	return &WorkerPool{}
}

// Submit runs the task in a worker as soon as one is free. It doesn't wait for it: there's room for
// any number of tasks.
func (p *WorkerPool) Submit(task func()) {}

// Close waits until every task has run. Nobody submits tasks after that.
func (p *WorkerPool) Close() {}
