package solution

func lengthOfLongestSubstring(s string) int {
	inRun := map[byte]bool{}
	start, longest := 0, 0
	for end := range len(s) {
		for inRun[s[end]] {
			delete(inRun, s[start])
			start++
		}
		inRun[s[end]] = true
		longest = max(longest, end-start+1)
	}
	return longest
}
