package solution

func longestPalindrome(s string) string {
	// Whether s[first:last+1] is a palindrome.
	var isPalindrome func(first, last int) bool
	isPalindrome = func(first, last int) bool {
		if first >= last {
			return true
		}
		return s[first] == s[last] && isPalindrome(first+1, last-1)
	}

	longest := ""
	for first := range len(s) {
		// Only substrings longer than the best so far.
		for last := first + len(longest); last < len(s); last++ {
			if isPalindrome(first, last) {
				longest = s[first : last+1]
			}
		}
	}
	return longest
}
