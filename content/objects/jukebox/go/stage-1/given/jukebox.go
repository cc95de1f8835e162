package main

// Jukebox starts in ModeFirstCome.
type Jukebox interface {
	Add(song Song)

	// Change changes the order of all songs that are still waiting.
	Change(mode Mode)

	// Play removes and returns the next song, or false if no song is waiting.
	Play() (Song, bool)

	// Next returns what Play would return, without removing it.
	Next() (Song, bool)

	// SecondsUntil returns the total length of the songs ahead of this one, which is still waiting.
	SecondsUntil(song Song) int
}
