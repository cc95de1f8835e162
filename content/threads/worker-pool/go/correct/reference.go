package kata

import (
	"log"
	"sync"
)

type WorkerPool struct {
	mu      sync.Mutex
	changed *sync.Cond
	tasks   []func()
	closed  bool
	workers sync.WaitGroup
}

func NewWorkerPool(workers int) *WorkerPool {
	p := &WorkerPool{}
	p.changed = sync.NewCond(&p.mu)
	p.workers.Add(workers)
	for i := 0; i < workers; i++ {
		go p.work()
	}
	return p
}

func (p *WorkerPool) Submit(task func()) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.tasks = append(p.tasks, task)
	p.changed.Signal()
}

func (p *WorkerPool) work() {
	defer p.workers.Done()
	for task := p.next(); task != nil; task = p.next() {
		run(task)
	}
}

func (p *WorkerPool) next() func() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for len(p.tasks) == 0 && !p.closed {
		p.changed.Wait()
	}
	if len(p.tasks) == 0 {
		return nil
	}
	task := p.tasks[0]
	p.tasks = p.tasks[1:]
	return task
}

// run calls the task. If it panics, the worker goes on.
func run(task func()) {
	defer func() {
		if reason := recover(); reason != nil {
			log.Println("A task failed:", reason)
		}
	}()
	task()
}

func (p *WorkerPool) Close() {
	p.mu.Lock()
	p.closed = true
	p.mu.Unlock()
	p.changed.Broadcast()
	p.workers.Wait()
}
