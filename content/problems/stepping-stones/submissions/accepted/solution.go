package solution

func canCross(river []int, shortJump int, longJump int) bool {
	memo := map[int]bool{}
	// crosses reports whether you can get to the last position after landing on index i.
	var crosses func(i int) bool
	crosses = func(i int) bool {
		if i >= len(river) || river[i] == 0 {
			return false
		}
		if i == len(river)-1 {
			return true
		}
		if answer, found := memo[i]; found {
			return answer
		}
		answer := crosses(i+shortJump) || crosses(i+longJump)
		memo[i] = answer
		return answer
	}
	return crosses(0)
}
