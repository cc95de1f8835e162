package solution

import "slices"

func countSubstrings(s string) int {
	n := len(s)
	isPalindrome := make([][]bool, n)
	for first := range isPalindrome {
		isPalindrome[first] = slices.Repeat([]bool{true}, n) // stays true where first >= last
	}
	count := n // the single letters
	for length := 2; length <= n; length++ {
		for first := 0; first+length <= n; first++ {
			last := first + length - 1
			isPalindrome[first][last] = s[first] == s[last] && isPalindrome[first+1][last-1]
			if isPalindrome[first][last] {
				count++
			}
		}
	}
	return count
}
