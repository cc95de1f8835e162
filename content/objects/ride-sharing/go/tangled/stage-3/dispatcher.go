package main

import "math"

type Dispatcher struct {
	names  []string
	blocks []int
	busy   []bool
	shares []int
	trips  map[Ride]int
	prices map[Ride]int
}

func NewDispatcher() *Dispatcher {
	d := &Dispatcher{}
	d.trips = map[Ride]int{}
	d.prices = map[Ride]int{}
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
	d.shares = append(d.shares, 0)
}

func (d *Dispatcher) Request(ride Ride) (string, bool) {
	closest, best := -1, math.MaxInt
	for i, block := range d.blocks {
		if ride.Shared {
			if !d.busy[i] && d.shares[i] < 2 && abs(block-ride.From) < best {
				closest, best = i, abs(block-ride.From)
			}
		} else if !d.busy[i] && d.shares[i] == 0 && abs(block-ride.From) < best {
			closest, best = i, abs(block-ride.From)
		}
	}
	if closest < 0 {
		return "", false
	}
	free := 0
	for i := range d.names {
		if !d.busy[i] && d.shares[i] == 0 {
			free++
		}
	}
	if free < 2 {
		d.prices[ride] = abs(ride.From-ride.To) * 4
	} else {
		d.prices[ride] = abs(ride.From-ride.To) * 2
	}
	if ride.Shared {
		d.prices[ride] /= 2
		d.shares[closest]++
	} else {
		d.busy[closest] = true
	}
	d.trips[ride] = closest
	return d.names[closest], true
}

func (d *Dispatcher) Finish(ride Ride) int {
	if ride.Shared {
		d.shares[d.trips[ride]]--
	} else {
		d.busy[d.trips[ride]] = false
	}
	return d.prices[ride]
}

func abs(n int) int {
	if n < 0 {
		return -n
	}
	return n
}
