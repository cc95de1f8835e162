package solution

// Wrong: lets a warm day end the wait of only one earlier day.
func dailyTemperatures(temperatures []int) []int {
	waits := make([]int, len(temperatures))
	waiting := []int{}
	for minute, reading := range temperatures {
		if last := len(waiting) - 1; last >= 0 && temperatures[waiting[last]] < reading {
			waits[waiting[last]] = minute - waiting[last]
			waiting = waiting[:last]
		}
		waiting = append(waiting, minute)
	}
	return waits
}
