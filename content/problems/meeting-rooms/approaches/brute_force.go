package solution

// Compares all pairs of meetings.
func canAttendMeetings(intervals [][]int) bool {
	for i, meeting := range intervals {
		for _, other := range intervals[i+1:] {
			if meeting[0] < other[1] && other[0] < meeting[1] {
				return false
			}
		}
	}
	return true
}
