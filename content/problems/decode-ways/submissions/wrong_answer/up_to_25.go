package solution

// Wrong: doesn't accept 26 as a letter.
func numDecodings(s string) int {
	previous, ways := 0, 1
	for i := range s {
		next := 0
		if s[i] != '0' {
			next = ways
		}
		if i > 0 {
			pair := 10*int(s[i-1]-'0') + int(s[i]-'0')
			if pair >= 10 && pair < 26 {
				next += previous
			}
		}
		previous, ways = ways, next
	}
	return ways
}
