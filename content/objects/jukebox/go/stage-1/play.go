package main

import "strconv"

func onsiteTitle(song Song, ok bool) string {
	if !ok {
		return "nothing"
	}
	return song.Name
}

func onsitePlay(setup string) onsiteActs {
	modes := map[string]Mode{"first come": ModeFirstCome, "popular": ModePopular}
	var jukebox Jukebox = NewBarJukebox()
	songs := map[string]Song{}
	return onsiteActs{
		`Song (\w+) lasts (\d+) seconds and has (\d+) votes?`: func(words []string) string {
			songs[words[0]] = Song{words[0], onsiteNumber(words[1]), onsiteNumber(words[2])}
			jukebox.Add(songs[words[0]])
			return ""
		},
		`The mode is now (.+)`: func(words []string) string {
			jukebox.Change(modes[words[0]])
			return ""
		},
		`The jukebox plays (?P<outcome>\w+)`: func(words []string) string {
			return onsiteTitle(jukebox.Play())
		},
		`The next song is (?P<outcome>\w+)`: func(words []string) string {
			return onsiteTitle(jukebox.Next())
		},
		`Song (\w+) starts in (?P<outcome>\d+) seconds`: func(words []string) string {
			return strconv.Itoa(jukebox.SecondsUntil(songs[words[0]]))
		},
	}
}
