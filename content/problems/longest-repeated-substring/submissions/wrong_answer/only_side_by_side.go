package solution

// Wrong: only finds substrings that repeat back to back.
func longestDupSubstring(s string) string {
	for length := len(s) / 2; length > 0; length-- {
		for start := 0; start+2*length <= len(s); start++ {
			if s[start:start+length] == s[start+length:start+2*length] {
				return s[start : start+length]
			}
		}
	}
	return ""
}
