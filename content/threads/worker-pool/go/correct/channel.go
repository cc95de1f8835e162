// Workers range over a channel. One goroutine keeps the tasks that no worker is ready for.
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
	p := &WorkerPool{tasks: make(chan func())}
	ready := make(chan func())
	go forward(p.tasks, ready)
	for i := 0; i < workers; i++ {
		p.workers.Add(1)
		go func() {
			defer p.workers.Done()
			for task := range ready {
				if err := try(task); err != nil {
					fmt.Println(err)
				}
			}
		}()
	}
	return p
}

// forward always receives, and closes out when it has sent the last task.
func forward(in <-chan func(), out chan<- func()) {
	var waiting []func()
	for in != nil || len(waiting) > 0 {
		var send chan<- func() // a nil channel is never ready
		var first func()
		if len(waiting) > 0 {
			send, first = out, waiting[0]
		}
		select {
		case task, open := <-in:
			if open {
				waiting = append(waiting, task)
			} else {
				in = nil
			}
		case send <- first:
			waiting = waiting[1:]
		}
	}
	close(out)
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
