package solution

// Wrong: returns 0 instead of -1 when no character is unique.
func firstUniqChar(s string) int {
	counts := map[rune]int{}
	for _, character := range s {
		counts[character]++
	}
	first := 0
	for i := len(s) - 1; i >= 0; i-- {
		if counts[rune(s[i])] == 1 {
			first = i
		}
	}
	return first
}
