// The channel has no room, so Submit waits until a worker is free.
package kata

import (
	"log"
	"sync"
)

type WorkerPool struct {
	tasks chan func()
	all   sync.WaitGroup
}

func NewWorkerPool(workers int) *WorkerPool {
	p := &WorkerPool{tasks: make(chan func())}
	for i := 0; i < workers; i++ {
		p.all.Add(1)
		go func() {
			defer p.all.Done()
			for task := range p.tasks {
				func() {
					defer func() {
						if reason := recover(); reason != nil {
							log.Println("A task failed:", reason)
						}
					}()
					task()
				}()
			}
		}()
	}
	return p
}

func (p *WorkerPool) Submit(task func()) { p.tasks <- task }

func (p *WorkerPool) Close() {
	close(p.tasks)
	p.all.Wait()
}
