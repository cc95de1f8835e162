package main

import "strings"

func onsitePlay(setup string) onsiteActs {
	kinds := map[string]Kind{"lamp": KindLamp, "heater": KindHeater, "lock": KindLock}
	var home Home = NewSmartHome()
	for _, name := range strings.Fields(setup) {
		home.Add(name, kinds[name])
	}
	return onsiteActs{
		`Everyone leaves`: func(words []string) string {
			home.EveryoneLeaves()
			return ""
		},
		`Somebody comes home`: func(words []string) string {
			home.SomebodyComesHome()
			return ""
		},
		`The sun sets`: func(words []string) string {
			home.SunSets()
			return ""
		},
		`The sun rises`: func(words []string) string {
			home.SunRises()
			return ""
		},
		`The (\w+) is (?P<outcome>.+)`: func(words []string) string {
			return home.State(words[0])
		},
	}
}
