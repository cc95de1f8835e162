package main

import (
	"fmt"
	"strings"
	"time"
)

func onsitePlay(setup string) onsiteActs {
	var rows []Row
	for i, text := range strings.Fields(setup) {
		rows = append(rows, Row{'A' + rune(i), onsiteNumber(strings.TrimPrefix(text, "R")), onsiteSeatType(text)})
	}
	var office BoxOffice = NewShowing(rows, func() time.Time { return onsiteNow })
	orders := map[string]Order{}
	unpaid := map[string]bool{}
	order := func(customer, verb string, party Party, things string) (ok bool) {
		sell := office.Buy
		unpaid[customer] = verb == "reserve"
		if unpaid[customer] {
			sell = office.Reserve
		}
		orders[customer], ok = sell(party, onsiteSeatType(things))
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
			if unpaid[words[0]] && !office.Pay(orders[words[0]]) {
				return "is too late"
			}
			delete(unpaid, words[0])
			return fmt.Sprintf("pays %d", orders[words[0]].Price())
		},
		`(\w+) gets a refund`: func(words []string) string {
			office.Refund(orders[words[0]])
			return ""
		},
	}
}

// onsiteSeatType reads a row such as R3, or a word such as recliners.
func onsiteSeatType(text string) SeatType {
	if strings.EqualFold(text[:1], "R") {
		return Recliner
	}
	return Standard
}
