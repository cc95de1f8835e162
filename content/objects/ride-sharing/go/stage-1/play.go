package main

func onsitePlay(setup string) onsiteActs {
	var app RideApp = NewDispatcher()
	rides, drivers := map[string]Ride{}, map[string]string{}
	drive := func(ride Ride, send func(Ride) (string, bool)) string {
		driver, ok := send(ride)
		if !ok {
			return "nobody"
		}
		rides[ride.Rider], drivers[ride.Rider] = ride, driver
		return driver
	}
	return onsiteActs{
		`(\w+) is at (\d+)`: func(words []string) string {
			app.Report(words[0], onsiteNumber(words[1]))
			return ""
		},
		`(\w+) requests a (shared |)ride from (\d+) to (\d+) and gets (?P<outcome>\w+)`: func(words []string) string {
			return drive(Ride{words[0], onsiteNumber(words[2]), onsiteNumber(words[3])}, app.Request)
		},
		`(\w+) arrives`: func(words []string) string {
			app.Report(drivers[words[0]], rides[words[0]].To)
			app.Finish(rides[words[0]])
			return ""
		},
	}
}
