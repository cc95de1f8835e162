package solution

func cancelsOut(changes []int) bool {
	balance := 0
	seen := map[int]bool{0: true} // the empty prefix
	for _, change := range changes {
		balance += change
		if seen[balance] {
			return true
		}
		seen[balance] = true
	}
	return false
}
