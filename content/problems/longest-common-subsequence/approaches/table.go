package solution

func longestCommonSubsequence(text1 string, text2 string) int {
	n, m := len(text1), len(text2)
	// lcs[i][j]: the length of the longest common subsequence of text1[:i] and text2[:j]
	lcs := make([][]int, n+1)
	for i := range lcs {
		lcs[i] = make([]int, m+1)
	}
	for i := 1; i <= n; i++ {
		for j := 1; j <= m; j++ {
			if text1[i-1] == text2[j-1] {
				lcs[i][j] = 1 + lcs[i-1][j-1]
			} else {
				lcs[i][j] = max(lcs[i-1][j], lcs[i][j-1])
			}
		}
	}
	return lcs[n][m]
}
