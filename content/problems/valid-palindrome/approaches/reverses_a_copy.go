package solution

import (
	"slices"
	"unicode"
)

func isPalindrome(s string) bool {
	var cleaned []rune
	for _, c := range s {
		if unicode.IsLetter(c) || unicode.IsDigit(c) {
			cleaned = append(cleaned, unicode.ToLower(c))
		}
	}
	reversed := slices.Clone(cleaned)
	slices.Reverse(reversed)
	return slices.Equal(cleaned, reversed)
}
