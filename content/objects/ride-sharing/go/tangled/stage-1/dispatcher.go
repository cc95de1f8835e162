package main

import "math"

type Dispatcher struct {
	names  []string
	blocks []int
	busy   []bool
	trips  map[Ride]int
}

func NewDispatcher() *Dispatcher {
	d := &Dispatcher{}
	d.trips = map[Ride]int{}
	return d
}

func (d *Dispatcher) Report(driver string, block int) {
	for i, name := range d.names {
		if name == driver {
			d.blocks[i] = block
			return
		}
	}
	d.names = append(d.names, driver)
	d.blocks = append(d.blocks, block)
	d.busy = append(d.busy, false)
}

func (d *Dispatcher) Request(ride Ride) (string, bool) {
	closest, best := -1, math.MaxInt
	for i, block := range d.blocks {
		if !d.busy[i] && abs(block-ride.From) < best {
			closest, best = i, abs(block-ride.From)
		}
	}
	if closest < 0 {
		return "", false
	}
	d.busy[closest] = true
	d.trips[ride] = closest
	return d.names[closest], true
}

func (d *Dispatcher) Finish(ride Ride) {
	d.busy[d.trips[ride]] = false
}

func abs(n int) int {
	if n < 0 {
		return -n
	}
	return n
}
