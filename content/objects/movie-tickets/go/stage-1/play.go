package main

import (
	"fmt"
	"strings"
)

func onsitePlay(setup string) onsiteActs {
	var rows []Row
	for i, text := range strings.Fields(setup) {
		rows = append(rows, Row{'A' + rune(i), onsiteNumber(text)})
	}
	var office BoxOffice = NewShowing(rows)
	orders := map[string]Order{}
	order := func(customer, verb string, party int, things string) (ok bool) {
		orders[customer], ok = office.Buy(party)
		return ok
	}
	return onsiteActs{
		`(\w+) (?P<outcome>(?:can't )?(buy|reserve)s? (\d+) (\w+)(?: and gets .+)?)`: func(words []string) string {
			customer, verb, wanted := words[0], words[1], words[2]+" "+words[3]
			if !order(customer, verb, onsiteNumber(words[2]), words[3]) {
				return "can't " + verb + " " + wanted
			}
			said := verb + "s " + wanted + " and gets"
			for _, seat := range orders[customer].Seats() {
				said += fmt.Sprintf(" %c%d", seat.Row, seat.Number)
			}
			return said
		},
		`(\w+) gets a refund`: func(words []string) string {
			office.Refund(orders[words[0]])
			return ""
		},
	}
}
