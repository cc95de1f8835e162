package solution

import "slices"

func isAnagram(s string, t string) bool {
	return slices.Equal(sorted(s), sorted(t))
}

func sorted(text string) []byte {
	characters := []byte(text)
	slices.Sort(characters)
	return characters
}
