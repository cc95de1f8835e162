package main

type Trip struct {
	driver string
	price  int
}

type Dispatcher struct {
	fleet *Fleet
	trips map[Ride]Trip
}

var _ RideApp = (*Dispatcher)(nil)

func NewDispatcher() *Dispatcher {
	return &Dispatcher{fleet: NewFleet(), trips: map[Ride]Trip{}}
}

func (d *Dispatcher) Report(driver string, block int) {
	d.fleet.Move(driver, block)
}

func (d *Dispatcher) Request(ride Ride) (string, bool) {
	price := fare(ride, len(d.fleet.ByDistance(ride.From, d.isFree)))
	drivers := d.fleet.ByDistance(ride.From, func(driver string) bool {
		return d.hasRoom(driver, ride)
	})
	if len(drivers) == 0 {
		return "", false
	}
	d.trips[ride] = Trip{drivers[0], price}
	return drivers[0], true
}

func (d *Dispatcher) Finish(ride Ride) int {
	trip := d.trips[ride]
	delete(d.trips, ride)
	return trip.price
}

func (d *Dispatcher) isFree(driver string) bool {
	return len(d.aboard(driver)) == 0
}

func (d *Dispatcher) aboard(driver string) []Ride {
	var rides []Ride
	for ride, trip := range d.trips {
		if trip.driver == driver {
			rides = append(rides, ride)
		}
	}
	return rides
}

// hasRoom allows two riders in the same car if both want to share.
func (d *Dispatcher) hasRoom(driver string, ride Ride) bool {
	aboard := d.aboard(driver)
	return len(aboard) == 0 || len(aboard) == 1 && aboard[0].Shared && ride.Shared
}
