package solution

func minWindow(s string, t string) string {
	var needed [128]int
	for _, letter := range t {
		needed[letter]++
	}
	best := ""
	for start := range len(s) {
		var counts [128]int
		missing := len(t)
		for end := start; end < len(s); end++ {
			letter := s[end]
			counts[letter]++
			if counts[letter] <= needed[letter] {
				missing--
			}
			if missing == 0 {
				if best == "" || end-start+1 < len(best) {
					best = s[start : end+1]
				}
				break
			}
		}
	}
	return best
}
