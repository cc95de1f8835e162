package main

import (
	"sort"
	"strings"
)

// specification runs the reference solution one call at a time, to decide which results are right:
// limits.go explains when they are. A call may wait forever only if the reference would wait, too.
type specification struct {
	reference func(*onsiteProgram)
	answers   map[string]answer
}

type answer struct {
	waits   bool
	result  string
	printed string
}

func (s *specification) after(order []position) answer {
	key := make([]byte, 0, 2*len(order))
	for _, each := range order {
		key = append(key, each.thread, each.index)
	}
	known, ok := s.answers[string(key)]
	if !ok {
		o := perform(s.reference, newExecution(&search{}, newContention(), false), append([]position{}, order...))
		known.printed = o.execution.words()
		if len(order) > 0 {
			last := order[len(order)-1]
			c := o.calls[last.thread][last.index]
			known.waits = !c.returned()
			known.result = c.answer()
		}
		s.answers[string(key)] = known
	}
	return known
}

func (x *execution) words() string { return strings.Join(x.printed, " ") }

func (c *call) answer() string {
	if c.panicked {
		return "a panic"
	}
	return c.result
}

func (s *specification) allows(o *outcome) bool {
	return (&explanation{specification: s, outcome: o, until: -1}).exists(nil)
}

func (s *specification) firstWrong(o *outcome) *call {
	var calls []*call
	for _, each := range o.all() {
		if each.returned() {
			calls = append(calls, each)
		}
	}
	sort.Slice(calls, func(i, j int) bool { return calls[i].end < calls[j].end })
	for _, each := range calls {
		if !(&explanation{specification: s, outcome: o, until: each.end}).exists(nil) {
			return each
		}
	}
	return nil
}

// possible returns what a call could have returned; nothing if it should have waited.
func (s *specification) possible(o *outcome, c *call) map[string]bool {
	until := c.end
	if until == 0 {
		until = o.execution.moments + 1
	}
	e := &explanation{specification: s, outcome: o, until: until, wanted: c, results: map[string]bool{}}
	e.exists(nil)
	return e.results
}

// explanation is a search for an order of calls that explains what happened until some moment.
type explanation struct {
	*specification
	outcome *outcome
	until   int // -1 for all of it
	wanted  *call
	results map[string]bool
	orders  int
}

func (e *explanation) isOver(c *call) bool {
	return c.returned() && (e.until < 0 || c.end <= e.until)
}

type candidate struct {
	position
	call *call
}

func (e *explanation) exists(order []position) bool {
	next := make([]int, len(e.outcome.calls))
	for _, each := range order {
		next[each.thread] = int(each.index) + 1
	}
	var following []candidate
	over := false
	for thread, index := range next {
		if index < len(e.outcome.calls[thread]) {
			c := e.outcome.calls[thread][index]
			following = append(following, candidate{position{byte(thread), byte(index)}, c})
			over = over || e.isOver(c)
		}
	}
	if !over && (e.wanted == nil || e.wanted.returned()) {
		if e.wanted != nil {
			return false
		}
		return e.until >= 0 || e.isEnd(order, following)
	}
	for _, each := range following {
		mayCome := e.isOver(each.call) || e.until >= 0 && each.call.begin > 0 && each.call.begin <= e.until
		if !mayCome || e.isPreceded(each.call, following) {
			continue
		}
		e.orders++
		if e.orders > limitExplanations {
			return true // too many to be sure, so we don't complain
		}
		if e.continues(append(order[:len(order):len(order)], each.position), each.call) {
			return true
		}
	}
	return false
}

func (e *explanation) isPreceded(c *call, following []candidate) bool {
	for _, other := range following {
		if other.call.precedes(c) {
			return true
		}
	}
	return false
}

func (e *explanation) continues(order []position, c *call) bool {
	answer := e.after(order)
	if answer.waits {
		return false
	}
	if c == e.wanted {
		e.results[answer.result] = true
		return false
	}
	return (!e.isOver(c) || answer.result == c.answer()) && e.exists(order)
}

// isEnd tells whether the rest has to wait in the reference, too.
func (e *explanation) isEnd(order []position, following []candidate) bool {
	for _, each := range following {
		for _, worker := range e.outcome.threads {
			if worker.call == each.call && !e.after(append(order[:len(order):len(order)], each.position)).waits {
				return false
			}
		}
	}
	return e.after(order).printed == e.outcome.execution.words()
}
