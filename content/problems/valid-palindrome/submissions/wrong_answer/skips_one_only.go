package solution

import (
	"strings"
	"unicode"
)

// Wrong: skips only one space or punctuation mark, although several can appear in a row.
func isPalindrome(s string) bool {
	s = strings.ToLower(s)
	for left, right := 0, len(s)-1; left < right; left, right = left+1, right-1 {
		if !counts(s[left]) {
			left++
		}
		if !counts(s[right]) {
			right--
		}
		if left < right && s[left] != s[right] {
			return false
		}
	}
	return true
}

func counts(c byte) bool {
	return unicode.IsLetter(rune(c)) || unicode.IsDigit(rune(c))
}
