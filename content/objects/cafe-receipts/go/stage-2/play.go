package main

import "strings"

func onsitePlay(setup string) onsiteActs {
	cents := map[string]int{"tea": 310, "cake": 455, "bun": 95}
	var till Till = NewCafeTill()
	var items []Item
	return onsiteActs{
		`Ann orders (\d+) (tea|cake|bun)`: func(words []string) string {
			items = append(items, Item{words[1], onsiteNumber(words[0]), cents[words[1]]})
			return ""
		},
		`The receipt says (?P<outcome>.+)`: func(words []string) string {
			text := till.Receipt(append([]Item{}, items...))
			return strings.ReplaceAll(strings.TrimSpace(text), "\n", ", ")
		},
		`The books say (?P<outcome>.+)`: func(words []string) string {
			return strings.TrimSpace(till.Entry(append([]Item{}, items...)))
		},
	}
}
