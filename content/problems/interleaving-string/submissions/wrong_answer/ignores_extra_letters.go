package solution

// Wrong: ignores extra characters at the end of `s3`.
func isInterleave(s1 string, s2 string, s3 string) bool {
	if len(s3) < len(s1)+len(s2) {
		return false
	}
	works := make([][]bool, len(s1)+1)
	for i := range works {
		works[i] = make([]bool, len(s2)+1)
		for j := range works[i] {
			works[i][j] = i+j == 0 ||
				i > 0 && works[i-1][j] && s1[i-1] == s3[i+j-1] ||
				j > 0 && works[i][j-1] && s2[j-1] == s3[i+j-1]
		}
	}
	return works[len(s1)][len(s2)]
}
