package solution

import "github.com/emirpasic/gods/v2/trees/redblacktree"

// Go has no sorted map of its own, so this uses a tree from the gods library.
func canAttendMeetings(intervals [][]int) bool {
	booked := redblacktree.New[int, int]() // from start to end
	for _, meeting := range intervals {
		start, end := meeting[0], meeting[1]
		if previous, ok := booked.Floor(start); ok && previous.Value > start {
			return false // the previous meeting ends too late
		}
		if next, ok := booked.Ceiling(start); ok && next.Key < end {
			return false // the next meeting starts too early
		}
		booked.Put(start, end)
	}
	return true
}
