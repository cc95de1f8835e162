package solution

import "slices"

func countSubstrings(s string) int {
	count := 0
	for start := range len(s) {
		for end := start + 1; end <= len(s); end++ {
			part := s[start:end]
			reversed := []byte(part)
			slices.Reverse(reversed)
			if part == string(reversed) {
				count++
			}
		}
	}
	return count
}
