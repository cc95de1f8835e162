package main

import "strconv"

func onsitePlay(setup string) onsiteActs {
	shops := map[string]Bakery{"": NewCornerBakery()}

	// The shop at the station opens when somebody first goes there, in stage 2.
	shop := func(where string) Bakery {
		if shops[where] == nil {
			shops[where] = NewCornerBakery()
		}
		return shops[where]
	}
	return onsiteActs{
		`(At the station, |)\w+ gets number (?P<outcome>\d+)`: func(words []string) string {
			return strconv.Itoa(shop(words[0]).TakeNumber())
		},
		`(At the station, |)[Tt]he baker calls (?P<outcome>nobody|number \d+)`: func(words []string) string {
			if number, ok := shop(words[0]).CallNext(); ok {
				return "number " + strconv.Itoa(number)
			}
			return "nobody"
		},
		`(At the station, |)[Tt]he sign says (?P<outcome>.+)`: func(words []string) string {
			return shop(words[0]).Sign()
		},
		`(At the station, |)[Aa] new day begins`: func(words []string) string {
			shop(words[0]).BeginDay()
			return ""
		},
	}
}
