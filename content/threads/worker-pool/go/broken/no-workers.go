// Submit runs the task itself, so it returns only when the task has ended.
package kata

import "log"

type WorkerPool struct {
	slots chan struct{}
}

func NewWorkerPool(workers int) *WorkerPool {
	return &WorkerPool{make(chan struct{}, workers)}
}

func (p *WorkerPool) Submit(task func()) {
	p.slots <- struct{}{}
	defer func() {
		if reason := recover(); reason != nil {
			log.Println("A task failed:", reason)
		}
		<-p.slots
	}()
	task()
}

func (p *WorkerPool) Close() {}
