// Every task gets a goroutine at once, however many workers there should be.
package kata

import (
	"log"
	"sync"
)

type WorkerPool struct {
	tasks sync.WaitGroup
}

func NewWorkerPool(workers int) *WorkerPool {
	return &WorkerPool{}
}

func (p *WorkerPool) Submit(task func()) {
	p.tasks.Add(1)
	go func() {
		defer p.tasks.Done()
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
