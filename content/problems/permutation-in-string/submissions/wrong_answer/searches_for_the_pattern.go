package solution

import "strings"

// Wrong: searches for `s1` and its reverse, but not for other permutations.
func checkInclusion(s1 string, s2 string) bool {
	reversed := make([]byte, len(s1))
	for i := range reversed {
		reversed[i] = s1[len(s1)-1-i]
	}
	return strings.Contains(s2, s1) || strings.Contains(s2, string(reversed))
}
