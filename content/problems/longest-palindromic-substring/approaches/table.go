package solution

import "slices"

func longestPalindrome(s string) string {
	n := len(s)
	isPalindrome := make([][]bool, n)
	for first := range n {
		isPalindrome[first] = slices.Repeat([]bool{true}, n) // stays true where first >= last
	}
	longest := s[:1]
	for length := 2; length <= n; length++ {
		for first := 0; first+length <= n; first++ {
			last := first + length - 1
			isPalindrome[first][last] = s[first] == s[last] && isPalindrome[first+1][last-1]
			if isPalindrome[first][last] && length > len(longest) {
				longest = s[first : last+1]
			}
		}
	}
	return longest
}
