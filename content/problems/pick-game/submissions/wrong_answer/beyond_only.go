package solution

// Wrong: only counts a win when the sum exceeds `desiredTotal`, not when it equals it.
func canIWin(maxChoosableInteger int, desiredTotal int) bool {
	if maxChoosableInteger*(maxChoosableInteger+1)/2 < desiredTotal {
		return false
	}
	known := map[int]bool{}
	var wins func(picked, missing int) bool
	wins = func(picked, missing int) bool {
		if won, ok := known[picked]; ok {
			return won
		}
		won := false
		for pick := 1; pick <= maxChoosableInteger && !won; pick++ {
			bit := 1 << pick
			won = picked&bit == 0 && (pick > missing || !wins(picked|bit, missing-pick))
		}
		known[picked] = won
		return won
	}
	return wins(0, desiredTotal)
}
