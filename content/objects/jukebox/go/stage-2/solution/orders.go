package main

// Order reports whether a plays before b. If neither does, the one that was added first wins.
type Order func(a, b Song) bool

var orders = map[Mode]Order{
	ModeFirstCome: func(a, b Song) bool { return false },
	ModePopular:   func(a, b Song) bool { return a.Votes > b.Votes },
	ModeShortest:  func(a, b Song) bool { return a.Seconds < b.Seconds },
}
