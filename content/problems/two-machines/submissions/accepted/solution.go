package solution

func minTime(first []int, second []int, moveTime int) int {
	onFirst, onSecond := 0, 0 // the minimum time so far, ending on each machine
	for i := range first {
		nextFirst := first[i] + min(onFirst, onSecond+moveTime)
		nextSecond := second[i] + min(onSecond, onFirst+moveTime)
		onFirst, onSecond = nextFirst, nextSecond
	}
	return min(onFirst, onSecond)
}
