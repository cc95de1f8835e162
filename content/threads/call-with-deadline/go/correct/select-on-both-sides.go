// The task's goroutine gives up sending once nobody waits, so the channel needs no room.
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
	ctx, cancel := context.WithDeadline(context.Background(), time.Now().Add(timeout))
	defer cancel()
	result := make(chan string)
	go func() {
		value := task(ctx)
		select {
		case result <- value:
		case <-ctx.Done():
		}
	}()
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
