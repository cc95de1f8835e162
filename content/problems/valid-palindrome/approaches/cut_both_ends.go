package solution

import "unicode"

func isPalindrome(s string) bool {
	var text []rune
	for _, c := range s {
		if unicode.IsLetter(c) || unicode.IsDigit(c) {
			text = append(text, unicode.ToLower(c))
		}
	}
	for len(text) > 1 {
		last := len(text) - 1
		if text[0] != text[last] {
			return false
		}
		text = text[1:last] // slicing doesn't copy in Go, so this loop takes only O(n) time
	}
	return true
}
