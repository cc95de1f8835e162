package solution

func lengthOfLongestSubstring(s string) int {
	longest := 0
	for start := range len(s) {
		seen := map[byte]bool{}
		for end := start; end < len(s); end++ {
			if seen[s[end]] {
				break
			}
			seen[s[end]] = true
		}
		longest = max(longest, len(seen))
	}
	return longest
}
