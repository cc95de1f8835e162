package solution

import "strings"

func wordBreak(s string, wordDict []string) bool {
	cache := map[int]bool{}

	// splits returns whether s[i:] can be split into words.
	var splits func(i int) bool
	splits = func(i int) bool {
		if i == len(s) {
			return true
		}
		if result, ok := cache[i]; ok {
			return result
		}
		for _, word := range wordDict {
			if strings.HasPrefix(s[i:], word) && splits(i+len(word)) {
				cache[i] = true
				return true
			}
		}
		cache[i] = false
		return false
	}
	return splits(0)
}
