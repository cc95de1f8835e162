package main

import "sort"

type BarJukebox struct {
	added []Song
	order Order
}

var _ Jukebox = (*BarJukebox)(nil)

func NewBarJukebox() *BarJukebox {
	return &BarJukebox{order: orders[ModeFirstCome]}
}

func (j *BarJukebox) Add(song Song) {
	j.added = append(j.added, song)
}

func (j *BarJukebox) Change(mode Mode) {
	j.order = orders[mode]
}

func (j *BarJukebox) Play() (Song, bool) {
	next, ok := j.Next()
	for i, song := range j.added {
		if song == next {
			j.added = append(j.added[:i], j.added[i+1:]...)
			break
		}
	}
	return next, ok
}

func (j *BarJukebox) Next() (Song, bool) {
	if len(j.added) == 0 {
		return Song{}, false
	}
	return j.queue()[0], true
}

func (j *BarJukebox) SecondsUntil(song Song) int {
	seconds := 0
	for _, ahead := range j.queue() {
		if ahead == song {
			break
		}
		seconds += ahead.Seconds
	}
	return seconds
}

// queue returns the songs in the order in which they'll play.
func (j *BarJukebox) queue() []Song {
	queue := j.added
	sort.SliceStable(queue, func(a, b int) bool { return j.order(queue[a], queue[b]) })
	return queue
}
