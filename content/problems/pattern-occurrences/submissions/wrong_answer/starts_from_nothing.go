package solution

// Wrong: misses an occurrence that starts inside an earlier partial or complete match.
func occurrences(text string, pattern string) []int {
	found := []int{}
	matched := 0
	for i := 0; i < len(text); i++ {
		if pattern[matched] != text[i] {
			matched = 0
		}
		if pattern[matched] == text[i] {
			matched++
		}
		if matched == len(pattern) {
			found = append(found, i-matched+1)
			matched = 0
		}
	}
	return found
}
