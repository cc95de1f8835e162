package main

import "fmt"

func onsitePlay(setup string) onsiteActs {
	services := map[string]Service{"locker": ServiceLocker, "courier": ServiceCourier}
	var counter Counter = NewPostOffice()
	return onsiteActs{
		`A (\d+) g parcel by (\w+) (?P<outcome>is refused|costs \d+ and takes \d+ days?)`: func(words []string) string {
			grams, service := onsiteNumber(words[0]), services[words[1]]
			if !counter.Accepts(service, grams) {
				return "is refused"
			}
			days, unit := counter.Days(service, grams), "days"
			if days == 1 {
				unit = "day"
			}
			return fmt.Sprintf("costs %d and takes %d %s", counter.Price(service, grams), days, unit)
		},
		`A (\d+) g parcel is cheapest by (?P<outcome>\w+)`: func(words []string) string {
			cheapest, ok := counter.Cheapest(onsiteNumber(words[0]))
			if !ok {
				return "nobody"
			}
			for name, service := range services {
				if service == cheapest {
					return name
				}
			}
			return fmt.Sprintf("Service(%d)", cheapest)
		},
	}
}
