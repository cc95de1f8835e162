package solution

// Wrong: doesn't count extra copies of a character, so dropping one makes a valid window look
// invalid.
func minWindow(s string, t string) string {
	needed := map[byte]int{}
	for i := 0; i < len(t); i++ {
		needed[t[i]]++
	}
	missing := map[byte]int{}
	for letter, count := range needed {
		missing[letter] = count
	}
	missingInAll := len(t)
	best := ""
	start := 0
	for end := 0; end < len(s); end++ {
		if missing[s[end]] > 0 {
			missing[s[end]]--
			missingInAll--
		}
		for missingInAll == 0 {
			if window := s[start : end+1]; best == "" || len(window) < len(best) {
				best = window
			}
			if needed[s[start]] > 0 {
				missing[s[start]]++
				missingInAll++
			}
			start++
		}
	}
	return best
}
