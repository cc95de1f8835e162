package solution

// Wrong: counts every substring whose first and last letters match, without checking the rest.
func countSubstrings(s string) int {
	count := 0
	for left := range s {
		for right := left; right < len(s); right++ {
			if s[left] == s[right] {
				count++
			}
		}
	}
	return count
}
