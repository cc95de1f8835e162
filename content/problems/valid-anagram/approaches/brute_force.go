package solution

import "strings"

func isAnagram(s string, t string) bool {
	left := t
	for _, character := range s {
		before, after, found := strings.Cut(left, string(character))
		if !found {
			return false
		}
		left = before + after
	}
	return left == ""
}
