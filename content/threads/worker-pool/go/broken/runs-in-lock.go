// Runs tasks while it holds the lock, so only one runs at a time.
package kata

import (
	"log"
	"sync"
)

type WorkerPool struct {
	mu    sync.Mutex
	tasks sync.WaitGroup
}

func NewWorkerPool(workers int) *WorkerPool {
	return &WorkerPool{}
}

func (p *WorkerPool) Submit(task func()) {
	p.tasks.Add(1)
	go func() {
		defer p.tasks.Done()
		p.mu.Lock()
		defer p.mu.Unlock()
		defer func() {
			if reason := recover(); reason != nil {
				log.Println("A task failed:", reason)
			}
		}()
		task()
	}()
}

func (p *WorkerPool) Close() {
	p.tasks.Wait()
}
