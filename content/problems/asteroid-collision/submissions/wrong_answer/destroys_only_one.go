package solution

// Wrong: lets a left-moving asteroid fly on after it wins one collision, without hitting any
// others.
func asteroidCollision(asteroids []int) []int {
	survivors := []int{}
	for _, asteroid := range asteroids {
		last := len(survivors) - 1
		if asteroid > 0 || last < 0 || survivors[last] < 0 {
			survivors = append(survivors, asteroid)
		} else if survivors[last] < -asteroid {
			survivors[last] = asteroid
		} else if survivors[last] == -asteroid {
			survivors = survivors[:last]
		}
	}
	return survivors
}
