package solution

// Counts the meetings that take place at each start.
func minMeetingRooms(intervals [][]int) int {
	rooms := 0
	for _, meeting := range intervals {
		time := meeting[0]
		running := 0
		for _, other := range intervals {
			if other[0] <= time && time < other[1] {
				running++
			}
		}
		rooms = max(rooms, running)
	}
	return rooms
}
