package solution

func characterReplacement(s string, k int) int {
	longest := 0
	for kept := byte('A'); kept <= 'Z'; kept++ {
		replaced, start := 0, 0
		for end := range len(s) {
			if s[end] != kept {
				replaced++
			}
			for replaced > k {
				if s[start] != kept {
					replaced--
				}
				start++
			}
			longest = max(longest, end-start+1)
		}
	}
	return longest
}
