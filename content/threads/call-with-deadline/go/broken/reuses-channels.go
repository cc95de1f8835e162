// Reuses its channels, so a late task sends its result to the next call.
package kata

import (
	"context"
	"time"
)

type Deadline struct{ free chan chan string }

func NewDeadline() *Deadline { return &Deadline{free: make(chan chan string, 16)} }

func (d *Deadline) Call(task func(context.Context) string, timeout time.Duration) (string, bool) {
	var c chan string
	select {
	case c = <-d.free:
	default:
		c = make(chan string, 1)
	}
	defer func() {
		select {
		case d.free <- c:
		default:
		}
	}()
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	go func() { c <- task(ctx) }()
	select {
	case r := <-c:
		return r, true
	case <-time.After(timeout):
		return "", false
	}
}
