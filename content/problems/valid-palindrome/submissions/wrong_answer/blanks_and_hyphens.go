package solution

import "strings"

// Wrong: skips spaces and hyphens, but not other punctuation.
func isPalindrome(s string) bool {
	s = strings.NewReplacer(" ", "", "-", "").Replace(strings.ToLower(s))
	for left, right := 0, len(s)-1; left < right; left, right = left+1, right-1 {
		if s[left] != s[right] {
			return false
		}
	}
	return true
}
