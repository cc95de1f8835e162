// The channel has room for 100 tasks. If all workers are busy, the next Submit waits.
package kata

import (
	"fmt"
	"sync"
)

type WorkerPool struct {
	tasks   chan func()
	workers sync.WaitGroup
}

func NewWorkerPool(workers int) *WorkerPool {
	p := &WorkerPool{tasks: make(chan func(), 100)}
	for i := 0; i < workers; i++ {
		p.workers.Add(1)
		go func() {
			defer p.workers.Done()
			for task := range p.tasks {
				if err := try(task); err != nil {
					fmt.Println(err)
				}
			}
		}()
	}
	return p
}

func try(task func()) (err error) {
	defer func() {
		if reason := recover(); reason != nil {
			err = fmt.Errorf("a task failed: %v", reason)
		}
	}()
	task()
	return nil
}

func (p *WorkerPool) Submit(task func()) {
	p.tasks <- task
}

func (p *WorkerPool) Close() {
	close(p.tasks)
	p.workers.Wait()
}
