// A goroutine for each task. A channel with a place for each worker limits how many run.
package kata

import (
	"log"
	"sync"
)

type WorkerPool struct {
	places chan struct{}
	tasks  sync.WaitGroup
}

func NewWorkerPool(workers int) *WorkerPool {
	return &WorkerPool{places: make(chan struct{}, workers)}
}

func (p *WorkerPool) Submit(task func()) {
	p.tasks.Add(1)
	go func() {
		defer p.tasks.Done()
		p.places <- struct{}{}
		defer func() {
			if reason := recover(); reason != nil {
				log.Println("A task failed:", reason)
			}
			<-p.places
		}()
		task()
	}()
}

func (p *WorkerPool) Close() {
	p.tasks.Wait()
}
