// Recovers in the worker instead of around the task, so a panic ends the worker.
package kata

import (
	"log"
	"sync"
)

type WorkerPool struct {
	tasks   chan func()
	workers sync.WaitGroup
}

func NewWorkerPool(workers int) *WorkerPool {
	p := &WorkerPool{tasks: make(chan func(), 100)}
	p.workers.Add(workers)
	for i := 0; i < workers; i++ {
		go func() {
			defer p.workers.Done()
			defer func() {
				if reason := recover(); reason != nil {
					log.Println("A task failed:", reason)
				}
			}()
			for task := range p.tasks {
				task()
			}
		}()
	}
	return p
}

func (p *WorkerPool) Submit(task func()) {
	p.tasks <- task
}

func (p *WorkerPool) Close() {
	close(p.tasks)
	p.workers.Wait()
}
