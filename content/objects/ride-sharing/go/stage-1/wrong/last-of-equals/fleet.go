package main

import "sort"

// Fleet knows where each driver is.
type Fleet struct {
	drivers []string // in the order in which they started working
	blocks  map[string]int
}

func NewFleet() *Fleet {
	return &Fleet{blocks: map[string]int{}}
}

func (f *Fleet) Move(driver string, block int) {
	if _, known := f.blocks[driver]; !known {
		f.drivers = append(f.drivers, driver)
	}
	f.blocks[driver] = block
}

// ByDistance returns the eligible drivers, closest first. Ties go to whoever started first.
func (f *Fleet) ByDistance(block int, eligible func(driver string) bool) []string {
	var drivers []string
	for _, driver := range f.drivers {
		if eligible(driver) {
			drivers = append(drivers, driver)
		}
	}
	sort.SliceStable(drivers, func(a, b int) bool {
		return distance(f.blocks[drivers[a]], block) <= distance(f.blocks[drivers[b]], block)
	})
	return drivers
}

func distance(from, to int) int {
	if from > to {
		return from - to
	}
	return to - from
}
