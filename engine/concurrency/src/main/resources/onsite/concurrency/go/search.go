package main

import "unsafe"

// search walks through the orders in which goroutines can run, up to a number of deviations, which
// limits.go explains.
//
// If goroutines often wait, there are too many free switches to try them all. Then we also count
// these as deviations, which reaches the beginning of a program as well as its end: delay bounding
// (Emmi, Qadeer and Rakamarić, POPL 2011).
type search struct {
	seed          int // changes which goroutine is tried first where any may run
	choices       []choice
	made          int
	deviations    int
	deviationsMax int
	early         bool // whether timeouts may end although others could still run
	delays        bool // whether every switch counts that isn't the first one offered
	diverged      bool
}

type choice struct {
	options, taken int
	free           bool
	before         int // deviations
}

func (s *search) begin(deviationsMax int, delays bool) {
	s.deviationsMax = deviationsMax
	s.delays = delays
	s.restart()
}

func (s *search) restart() {
	s.choices = s.choices[:0]
	s.rewind()
}

func (s *search) rewind() {
	s.made = 0
	s.deviations = 0
}

// choose returns a number below options. If it's not free, all but 0 are deviations.
func (s *search) choose(options int, free bool) int {
	if free && s.delays {
		return (s.choose(options, false) + s.first()) % options
	}
	if options == 1 || !free && s.deviations >= s.deviationsMax {
		return 0
	}
	if s.made == len(s.choices) {
		s.choices = append(s.choices, choice{options, 0, free, s.deviations})
	}
	known := s.choices[s.made]
	s.made++
	if known.options != options || known.free != free {
		s.diverged = true
		return 0
	}
	s.deviations = known.after(known.taken)
	if free {
		return (known.taken + s.first()) % options
	}
	return known.taken
}

// timePasses tells whether the next timeout is over now. The system may stop a goroutine for so long
// that a sleep of another one ends first, so nobody can use a sleep to wait for others.
func (s *search) timePasses() bool { return s.early && s.choose(2, false) == 1 }

func (s *search) first() int {
	if s.seed == 0 {
		return 0
	}
	hash := uint32(s.seed*31+s.made) * 2654435761
	return int(hash >> 12)
}

func (c choice) after(taken int) int {
	if c.free || taken == 0 {
		return c.before
	}
	return c.before + 1
}

// advance goes to the next order. It returns whether there is one.
func (s *search) advance() bool {
	for len(s.choices) > 0 {
		last := &s.choices[len(s.choices)-1]
		if last.taken+1 < last.options && last.after(last.taken+1) <= s.deviationsMax {
			last.taken++
			s.rewind()
			return true
		}
		s.choices = s.choices[:len(s.choices)-1]
	}
	return false
}

// copy returns the same order, to run it again.
func (s *search) copy() *search {
	return &search{
		seed:          s.seed,
		early:         s.early,
		deviationsMax: s.deviationsMax,
		delays:        s.delays,
		choices:       append([]choice(nil), s.choices...),
	}
}

// contention learns where an interruption can change a result: before operations on locks, channels
// and atomic variables that several goroutines use, and before accesses that are part of a data
// race. All other accesses are ordered by these. What it learns in one run counts in the next.
type contention struct {
	contested map[place]bool
	uses      map[unsafe.Pointer]*use
	grew      bool
	tries     bool // whether any goroutine calls TryLock
}

type place struct {
	line int
	what string
}

type use struct {
	thread  *worker
	several bool
	written bool
	places  []place
}

func newContention() *contention {
	return &contention{contested: map[place]bool{}, uses: map[unsafe.Pointer]*use{}}
}

// copy returns what it knows now, to run an order again.
func (c *contention) copy() *contention {
	known := newContention()
	known.tries = c.tries
	for each := range c.contested {
		known.contested[each] = true
	}
	return known
}

func (c *contention) beginRun() {
	c.uses = map[unsafe.Pointer]*use{}
	c.grew = false
}

func (c *contention) matters(object unsafe.Pointer, writes bool, at place, thread *worker) bool {
	known := c.uses[object]
	if known == nil {
		known = &use{thread: thread}
		c.uses[object] = known
	}
	if !c.contested[at] {
		known.places = append(known.places, at)
	}
	known.several = known.several || known.thread != thread
	known.written = known.written || writes
	if known.several && known.written {
		for _, each := range known.places {
			c.learn(each)
		}
		known.places = known.places[:0]
	}
	return c.contested[at]
}

func (c *contention) learn(at place) {
	if !c.contested[at] {
		c.contested[at] = true
		c.grew = true
	}
}
