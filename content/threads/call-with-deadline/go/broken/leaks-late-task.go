// Nobody receives the result of a late task, so its goroutine waits forever.
package kata

import (
	"context"
	"time"
)

type Deadline struct{}

func NewDeadline() *Deadline {
	return &Deadline{}
}

func (d *Deadline) Call(task func(context.Context) string, timeout time.Duration) (string, bool) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	result := make(chan string)
	go func() { result <- task(ctx) }()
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
