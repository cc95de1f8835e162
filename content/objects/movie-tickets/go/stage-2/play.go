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
	order := func(customer, verb string, party Party, things string) (ok bool) {
		orders[customer], ok = office.Buy(party)
		return ok
	}
	return onsiteActs{
		`(\w+) (?P<outcome>(?:can't )?(buy|reserve)s? (\d+) (\w+)(?: and gets .+)?)`: func(words []string) string {
			customer, verb, wanted := words[0], words[1], words[2]+" "+words[3]
			if !order(customer, verb, Party{onsiteNumber(words[2]), 0}, words[3]) {
				return "can't " + verb + " " + wanted
			}
			said := verb + "s " + wanted + " and gets"
			for _, seat := range orders[customer].Seats() {
				said += fmt.Sprintf(" %c%d", seat.Row, seat.Number)
			}
			return said
		},
		`(\w+) (?P<outcome>(?:can't )?(buy|reserve)s?) (\w+) for (\d+) \w+ and (\d+) \w+`: func(words []string) string {
			if order(words[0], words[1], Party{onsiteNumber(words[3]), onsiteNumber(words[4])}, words[2]) {
				return words[1] + "s"
			}
			return "can't " + words[1]
		},
		`(\w+) (?P<outcome>pays \d+|is too late)`: func(words []string) string {
			return fmt.Sprintf("pays %d", orders[words[0]].Price())
		},
		`(\w+) gets a refund`: func(words []string) string {
			office.Refund(orders[words[0]])
			return ""
		},
	}
}
