package solution

// Wrong: looks up days by their temperature, so it mixes up days with equal temperatures.
func dailyTemperatures(temperatures []int) []int {
	waits := make([]int, len(temperatures))
	minuteOf := map[int]int{}
	waiting := []int{}
	for minute, reading := range temperatures {
		for len(waiting) > 0 && waiting[len(waiting)-1] < reading {
			colder := minuteOf[waiting[len(waiting)-1]]
			waits[colder] = minute - colder
			waiting = waiting[:len(waiting)-1]
		}
		waiting = append(waiting, reading)
		minuteOf[reading] = minute
	}
	return waits
}
