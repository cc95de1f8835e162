package solution

import "strings"

// Wrong: greedily matches each character of `text1` with its next occurrence in `text2`, although
// skipping it may allow more matches.
func longestCommonSubsequence(text1 string, text2 string) int {
	pairs := 0
	for i := 0; i < len(text1); i++ {
		if at := strings.IndexByte(text2, text1[i]); at >= 0 {
			pairs++
			text2 = text2[at+1:]
		}
	}
	return pairs
}
