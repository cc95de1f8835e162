package solution

// Wrong: checks that `t` has all the characters of `s`, but not that it has no extra ones.
func isAnagram(s string, t string) bool {
	left := map[rune]int{}
	for _, character := range t {
		left[character]++
	}
	for _, character := range s {
		if left[character] == 0 {
			return false
		}
		left[character]--
	}
	return true
}
