package main

// advances notes that something happened that can't be undone: a call returned, or a word was
// printed.
func (x *execution) advances() {
	x.seen = map[activity]bool{}
	x.lastAdvance, x.lastNew, x.timeJumps = x.activities, x.activities, 0
}

// isMutual tells whether several goroutines kept each other busy lately.
func (x *execution) isMutual() bool {
	busy := 0
	for _, each := range x.workers {
		if !each.finished && each.lastActivity > x.activities-limitPatience {
			busy++
		}
	}
	return busy > 1
}

// acts notes what a goroutine read or wrote.
func (x *execution) acts(value func() string) {
	x.activities++
	x.me.lastActivity = x.activities
	if x.activities < x.lastAdvance+limitPatience {
		x.lastNew = x.activities
		return
	}
	this := activity{x.me, x.me.line, value()}
	if !x.seen[this] {
		x.seen[this] = true
		x.lastNew = x.activities
	}
	if x.activities > x.lastNew+repeatedMax && !x.me.creates {
		if end := x.nextPauseEnd(); end != 0 { // they may only be waiting for the program
			x.passTime(end)
			x.advances()
			return
		}
		x.isEndless = true
		x.goOn(x.me, false)
	}
}

// Loops

type loop struct {
	version   int
	variables []any
}

// onsiteAt comes before each statement.
func onsiteAt(line int) {
	x := current
	x.step()
	x.at(line)
}

// onsiteEnterLoop comes before a loop that isn't a range.
func onsiteEnterLoop(id int) {
	delete(current.me.loops, id)
}

// onsiteLoop lets others run while a goroutine only waits for a change.
//
// variables are those that the loop changes, and nobody else can see.
func onsiteLoop(id, line int, variables ...any) {
	x := current
	me := x.me
	x.step()
	x.at(line)
	if me.loops == nil {
		return
	}
	before := me.loops[id]
	if before != nil && same(before.variables, variables) {
		if before.version == x.version && me.slept && !me.readsTime {
			me.idleSince = x.versions + 1 // it waits where it sleeps, because it may hold a lock here
		} else if before.version == x.version {
			version := x.version
			end := int64(0)
			if me.readsTime {
				end = x.now + 1_000_000
			}
			x.block(func() bool { return x.version != version }, "loop", nil, end)
		} else {
			x.goOn(me, true)
		}
	}
	me.readsTime, me.slept = false, false
	me.loops[id] = &loop{x.version, variables}
}

func same(one, other []any) bool {
	for i := range one {
		if !equal(one[i], other[i]) {
			return false
		}
	}
	return len(one) == len(other)
}

func equal(one, other any) (yes bool) {
	defer func() {
		if recover() != nil { // such as slices
			yes = false
		}
	}()
	return one == other
}
