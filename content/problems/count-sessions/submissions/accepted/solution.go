package solution

import "slices"

func countSessions(times []int, timeout int) int {
	slices.Sort(times)
	sessions := 1
	for i := 1; i < len(times); i++ {
		if times[i]-times[i-1] > timeout {
			sessions++
		}
	}
	return sessions
}
