package main

import (
	"runtime"
	"unsafe"
)

// Before we hear of a panic, the goroutine runs its deferred calls. What they do mustn't hide where
// the panic began.

// at notes which line the goroutine has reached.
func (x *execution) at(line int) {
	x.tellPanic()
	x.me.line = line
}

// onsiteDeferred runs just before a deferred call that has no statements of its own.
func onsiteDeferred(line int) {
	if !current.dead {
		current.at(line)
	}
}

// panicAt panics because of an object, such as a closed channel.
func (x *execution) panicAt(object unsafe.Pointer, reason string) {
	x.me.culprit = object
	panic(reason)
}

// tellPanic has to come before anything that a deferred call could do.
func (x *execution) tellPanic() {
	me := x.me
	if !x.traced || me.creates {
		return
	}
	before := me.panics
	me.panics = panicsInProgress()
	if me.panics > before {
		me.panicked = len(x.events)
		x.tell(event{what: "panics", effect: update, location: me.culprit, isPanic: true})
		me.culprit = nil
	}
}

func panicsInProgress() int {
	callers := make([]uintptr, 100)
	frames := runtime.CallersFrames(callers[:runtime.Callers(2, callers)])
	panics := 0
	for {
		frame, more := frames.Next()
		if frame.Function == "runtime.gopanic" {
			panics++
		}
		if !more {
			return panics
		}
	}
}

// endsWith adds the reason to the step that panicked, and returns how many steps led to it.
func (x *execution) endsWith(reason string) int {
	x.tellPanic()
	me := x.me
	me.panics = 0
	if me.panicked < len(x.events) && x.events[me.panicked].isPanic {
		x.events[me.panicked].what = "panics: " + reason
		return me.panicked + 1
	}
	return len(x.events)
}
