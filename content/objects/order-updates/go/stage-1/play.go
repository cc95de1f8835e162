package main

import (
	"strconv"
	"strings"
)

func onsitePlay(setup string) onsiteActs {
	last, count := "missing", 0
	network := func(message string) {
		last = message
		count++
	}
	var shop Shop = NewWebShop(MailServer{network})
	return onsiteActs{
		`(\w+) places order (\d+)`: func(words []string) string {
			customer := Customer{Name: words[0], Email: strings.ToLower(words[0]) + "@example.com"}
			shop.Place(onsiteNumber(words[1]), customer)
			return ""
		},
		`Order (\d+) ships`: func(words []string) string {
			shop.Ship(onsiteNumber(words[0]))
			return ""
		},
		`Order (\d+) (?P<outcome>is canceled|can't be canceled)`: func(words []string) string {
			if shop.Cancel(onsiteNumber(words[0])) {
				return "is canceled"
			}
			return "can't be canceled"
		},
		`The last message is (?P<outcome>.+)`: func(words []string) string {
			return last
		},
		`(?P<outcome>\d+) messages were sent`: func(words []string) string {
			return strconv.Itoa(count)
		},
	}
}
