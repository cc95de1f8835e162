package solution

// Wrong: assumes both players always pick the largest remaining number.
func canIWin(maxChoosableInteger int, desiredTotal int) bool {
	first := true
	for pick := maxChoosableInteger; pick > 0; pick-- {
		desiredTotal -= pick
		if desiredTotal <= 0 {
			return first
		}
		first = !first
	}
	return false
}
