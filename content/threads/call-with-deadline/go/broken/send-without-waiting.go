// Drops the result if the task ends before the caller waits for it.
package kata

import (
	"context"
	"time"
)

type Deadline struct{}

func NewDeadline() *Deadline { return &Deadline{} }

func (d *Deadline) Call(task func(context.Context) string, timeout time.Duration) (string, bool) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	c := make(chan string)
	go func() {
		r := task(ctx)
		select {
		case c <- r:
		default:
		}
	}()
	select {
	case r := <-c:
		return r, true
	case <-time.After(timeout):
		return "", false
	}
}
