package solution

func longestCommonSubsequence(text1 string, text2 string) int {
	// The length of the longest common subsequence of text1[:i] and text2[:j].
	var lcs func(i, j int) int
	lcs = func(i, j int) int {
		if i == 0 || j == 0 {
			return 0
		}
		if text1[i-1] == text2[j-1] {
			return 1 + lcs(i-1, j-1)
		}
		return max(lcs(i-1, j), lcs(i, j-1))
	}

	return lcs(len(text1), len(text2))
}
