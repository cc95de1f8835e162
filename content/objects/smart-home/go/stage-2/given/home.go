package main

// Home starts with somebody at home, and the sun up.
type Home interface {
	// Add adds a device with a unique name. Nobody adds a device after the first event.
	// At first, lamps are off, heaters are at 21 degrees, and locks are open.
	Add(name string, kind Kind)

	EveryoneLeaves()
	SomebodyComesHome()
	SunSets()
	SunRises()

	// State returns "on" or "off", "at 21 degrees", "open" or "closed", "up" or "down".
	State(name string) string
}
