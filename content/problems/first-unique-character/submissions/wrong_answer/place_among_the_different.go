package solution

// Wrong: returns the character's index among the distinct characters instead of its index in `s`.
func firstUniqChar(s string) int {
	counts := map[rune]int{}
	different := []rune{}
	for _, character := range s {
		if counts[character] == 0 {
			different = append(different, character)
		}
		counts[character]++
	}
	for i, character := range different {
		if counts[character] == 1 {
			return i
		}
	}
	return -1
}
