package solution

// Wrong: stores each partition without copying it, so later ones overwrite its pieces.
func partition(s string) [][]string {
	ways := [][]string{}
	pieces := make([]string, 0, len(s))
	var split func(start int)
	split = func(start int) {
		if start == len(s) {
			ways = append(ways, pieces)
			return
		}
		for end := start + 1; end <= len(s); end++ {
			if isPalindrome(s[start:end]) {
				pieces = append(pieces, s[start:end])
				split(end)
				pieces = pieces[:len(pieces)-1]
			}
		}
	}
	split(0)
	return ways
}

func isPalindrome(piece string) bool {
	for i, j := 0, len(piece)-1; i < j; i, j = i+1, j-1 {
		if piece[i] != piece[j] {
			return false
		}
	}
	return true
}
