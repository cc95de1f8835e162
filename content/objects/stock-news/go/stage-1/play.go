package main

import "strings"

func onsitePlay(setup string) onsiteActs {
	var sent []string
	var warehouse Warehouse = NewDepot(Outbox{func(message string) { sent = append(sent, message) }})
	return onsiteActs{
		`(\d+) (\w+) arrive`: func(words []string) string {
			warehouse.Arrive(words[1], onsiteNumber(words[0]))
			return ""
		},
		`(\d+) (\w+) (?P<outcome>are sold|can't be sold)`: func(words []string) string {
			if warehouse.Sell(words[1], onsiteNumber(words[0])) {
				return "are sold"
			}
			return "can't be sold"
		},
		`Somebody counts (\d+) (\w+)`: func(words []string) string {
			warehouse.Correct(words[1], onsiteNumber(words[0]))
			return ""
		},
		`The news is (?P<outcome>.+)`: func(words []string) string {
			if len(sent) == 0 {
				return "nothing"
			}
			news := strings.Join(sent, ", ")
			sent = nil
			return news
		},
	}
}
