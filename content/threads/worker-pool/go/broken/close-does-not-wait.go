// Close returns while workers still run their last tasks.
package kata

import "log"

type WorkerPool struct {
	tasks chan func()
}

func NewWorkerPool(workers int) *WorkerPool {
	p := &WorkerPool{tasks: make(chan func(), 100)}
	for i := 0; i < workers; i++ {
		go func() {
			for task := range p.tasks {
				run(task)
			}
		}()
	}
	return p
}

func run(task func()) {
	defer func() {
		if reason := recover(); reason != nil {
			log.Println("A task failed:", reason)
		}
	}()
	task()
}

func (p *WorkerPool) Submit(task func()) {
	p.tasks <- task
}

func (p *WorkerPool) Close() {
	close(p.tasks)
}
