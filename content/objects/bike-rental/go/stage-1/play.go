package main

import (
	"strconv"
	"strings"
)

func onsitePlay(setup string) onsiteActs {
	kinds := map[string]Kind{"bike": KindBike, "kayak": KindKayak}
	var rental Rental = NewBeachRental()
	return onsiteActs{
		`(\w+) rents a (\w+) and gets (?P<outcome>.+)`: func(words []string) string {
			return strings.Join(rental.Rent(words[0], kinds[words[1]]), ", ")
		},
		`(\w+) swaps it for a (\w+) and gets (?P<outcome>.+)`: func(words []string) string {
			return strings.Join(rental.Swap(words[0], kinds[words[1]]), ", ")
		},
		`(\w+) pays (?P<outcome>\d+) for (\d+) hours?`: func(words []string) string {
			return strconv.Itoa(rental.GiveBack(words[0], onsiteNumber(words[1])))
		},
		`A (\w+) for (\d+) hours? costs (?P<outcome>\d+)`: func(words []string) string {
			return strconv.Itoa(rental.Quote(kinds[words[0]], onsiteNumber(words[1])))
		},
	}
}
