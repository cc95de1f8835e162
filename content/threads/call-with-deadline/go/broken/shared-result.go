// Keeps the channel in a field, so a caller may get another one's result.
package kata

import (
	"context"
	"time"
)

type Deadline struct {
	result chan string
}

func NewDeadline() *Deadline {
	return &Deadline{make(chan string, 10)}
}

func (d *Deadline) Call(task func(context.Context) string, timeout time.Duration) (string, bool) {
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	go func() { d.result <- task(ctx) }()
	select {
	case value := <-d.result:
		if ctx.Err() != nil {
			return "", false
		}
		return value, true
	case <-ctx.Done():
		return "", false
	}
}
