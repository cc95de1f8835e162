package solution

type result byte

const (
	unknown result = iota
	yes
	no
)

func countSubstrings(s string) int {
	cache := make([][]result, len(s))
	for first := range cache {
		cache[first] = make([]result, len(s))
	}

	// isPalindrome returns whether s[first:last+1] is a palindrome.
	var isPalindrome func(first, last int) bool
	isPalindrome = func(first, last int) bool {
		if first >= last {
			return true
		}
		if cache[first][last] == unknown {
			if s[first] == s[last] && isPalindrome(first+1, last-1) {
				cache[first][last] = yes
			} else {
				cache[first][last] = no
			}
		}
		return cache[first][last] == yes
	}

	count := 0
	for last := range len(s) {
		for first := range last + 1 {
			if isPalindrome(first, last) {
				count++
			}
		}
	}
	return count
}
