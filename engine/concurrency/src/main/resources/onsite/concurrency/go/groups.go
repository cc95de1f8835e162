package main

import (
	"context"
	"fmt"
)

// onsiteErrGroup replaces errgroup.Group.
type onsiteErrGroup struct {
	cancel  func(error)
	running onsiteWaitGroup
	once    onsiteOnce
	err     error
	places  chan struct{} // nil without a limit
}

func onsiteErrGroupWithContext(parent context.Context) (*onsiteErrGroup, context.Context) {
	c, cancel := onsiteWithCancelCause(parent)
	return &onsiteErrGroup{cancel: cancel}, c
}

func (g *onsiteErrGroup) SetLimit(n int) {
	g.places = nil
	if n >= 0 {
		g.places = make(chan struct{}, n)
	}
}

func (g *onsiteErrGroup) Go(f func() error) {
	if g.places != nil {
		current.block(func() bool { return len(g.places) < cap(g.places) }, "Go", nil, 0)
	}
	g.start(f)
}

func (g *onsiteErrGroup) TryGo(f func() error) bool {
	if g.places != nil && len(g.places) == cap(g.places) {
		return false
	}
	g.start(f)
	return true
}

func (g *onsiteErrGroup) start(f func() error) {
	if g.places != nil {
		g.places <- struct{}{}
	}
	g.running.Go(func() {
		defer func() {
			if g.places != nil {
				<-g.places
				current.changed()
			}
		}()
		if err := f(); err != nil {
			g.once.Do(func() {
				g.err = err
				if g.cancel != nil {
					g.cancel(err)
				}
			})
		}
	})
}

func (g *onsiteErrGroup) Wait() error {
	g.running.Wait()
	if g.cancel != nil {
		g.cancel(g.err)
	}
	return g.err
}

// Nobody reads the log.

func onsiteLog(...any)          {}
func onsiteLogf(string, ...any) {}
func onsiteLogFlags(int)        {}
func onsiteLogPanic(all ...any) { panic(fmt.Sprint(all...)) }
