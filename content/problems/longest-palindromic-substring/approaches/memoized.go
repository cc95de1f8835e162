package solution

type result struct {
	known, value bool
}

func longestPalindrome(s string) string {
	cache := make([][]result, len(s))
	for first := range cache {
		cache[first] = make([]result, len(s))
	}

	// Whether s[first:last+1] is a palindrome.
	var isPalindrome func(first, last int) bool
	isPalindrome = func(first, last int) bool {
		if first >= last {
			return true
		}
		if !cache[first][last].known {
			value := s[first] == s[last] && isPalindrome(first+1, last-1)
			cache[first][last] = result{known: true, value: value}
		}
		return cache[first][last].value
	}

	longest := ""
	for first := range len(s) {
		for last := first + len(longest); last < len(s); last++ {
			if isPalindrome(first, last) {
				longest = s[first : last+1]
			}
		}
	}
	return longest
}
