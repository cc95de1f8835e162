// cancel runs before the task does, because nothing waits between them.
package kata

import (
	"context"
	"time"
)

type Deadline struct{}

func NewDeadline() *Deadline {
	return &Deadline{}
}

func start(task func(context.Context) string, timeout time.Duration) (context.Context, chan string) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	result := make(chan string, 1)
	go func() { result <- task(ctx) }()
	return ctx, result
}

func (d *Deadline) Call(task func(context.Context) string, timeout time.Duration) (string, bool) {
	ctx, result := start(task, timeout)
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
