package solution

import "slices"

const unknown = -1

func longestCommonSubsequence(text1 string, text2 string) int {
	cache := make([][]int, len(text1)+1)
	for i := range cache {
		cache[i] = slices.Repeat([]int{unknown}, len(text2)+1)
	}

	// The length of the longest common subsequence of text1[:i] and text2[:j].
	var lcs func(i, j int) int
	lcs = func(i, j int) int {
		if i == 0 || j == 0 {
			return 0
		}
		if cache[i][j] != unknown {
			return cache[i][j]
		}
		if text1[i-1] == text2[j-1] {
			cache[i][j] = 1 + lcs(i-1, j-1)
		} else {
			cache[i][j] = max(lcs(i-1, j), lcs(i, j-1))
		}
		return cache[i][j]
	}

	return lcs(len(text1), len(text2))
}
