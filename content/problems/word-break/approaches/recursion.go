package solution

import "strings"

func wordBreak(s string, wordDict []string) bool {
	// splits returns whether s[i:] can be split into words.
	var splits func(i int) bool
	splits = func(i int) bool {
		if i == len(s) {
			return true
		}
		for _, word := range wordDict {
			if strings.HasPrefix(s[i:], word) && splits(i+len(word)) {
				return true
			}
		}
		return false
	}
	return splits(0)
}
