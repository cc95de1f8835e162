// One goroutine runs all tasks, so a fast one waits behind a slow one.
package kata

import (
	"context"
	"time"
)

type Deadline struct {
	tasks chan func()
}

func NewDeadline() *Deadline {
	d := &Deadline{make(chan func(), 10)}
	go func() {
		for task := range d.tasks {
			task()
		}
	}()
	return d
}

func (d *Deadline) Call(task func(context.Context) string, timeout time.Duration) (string, bool) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	result := make(chan string, 1)
	d.tasks <- func() { result <- task(ctx) }
	select {
	case value := <-result:
		if ctx.Err() != nil {
			return "", false
		}
		return value, true
	case <-ctx.Done():
		return "", false
	}
}
