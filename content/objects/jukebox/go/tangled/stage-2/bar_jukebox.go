package main

type BarJukebox struct {
	songs []Song
	mode  Mode
}

var _ Jukebox = (*BarJukebox)(nil)

func NewBarJukebox() *BarJukebox {
	return &BarJukebox{mode: ModeFirstCome}
}

func (j *BarJukebox) Add(song Song) {
	j.songs = append(j.songs, song)
}

func (j *BarJukebox) Change(mode Mode) {
	j.mode = mode
}

func (j *BarJukebox) Play() (Song, bool) {
	if len(j.songs) == 0 {
		return Song{}, false
	}
	best := 0
	if j.mode == ModePopular {
		for i, song := range j.songs {
			if song.Votes > j.songs[best].Votes {
				best = i
			}
		}
	}
	if j.mode == ModeShortest {
		for i, song := range j.songs {
			if song.Seconds < j.songs[best].Seconds {
				best = i
			}
		}
	}
	song := j.songs[best]
	j.songs = append(j.songs[:best], j.songs[best+1:]...)
	return song, true
}

func (j *BarJukebox) Next() (Song, bool) {
	if len(j.songs) == 0 {
		return Song{}, false
	}
	first := j.songs[0]
	if j.mode == ModePopular {
		for _, song := range j.songs {
			if song.Votes > first.Votes {
				first = song
			}
		}
	}
	if j.mode == ModeShortest {
		for _, song := range j.songs {
			if song.Seconds < first.Seconds {
				first = song
			}
		}
	}
	return first, true
}

func (j *BarJukebox) SecondsUntil(song Song) int {
	position := 0
	for j.songs[position] != song {
		position++
	}
	seconds := 0
	for i, other := range j.songs {
		if j.mode == ModeFirstCome && i < position {
			seconds += other.Seconds
		}
		if j.mode == ModePopular {
			if other.Votes > song.Votes {
				seconds += other.Seconds
			} else if other.Votes == song.Votes && i < position {
				seconds += other.Seconds
			}
		}
		if j.mode == ModeShortest {
			if other.Seconds < song.Seconds {
				seconds += other.Seconds
			} else if other.Seconds == song.Seconds && i < position {
				seconds += other.Seconds
			}
		}
	}
	return seconds
}
