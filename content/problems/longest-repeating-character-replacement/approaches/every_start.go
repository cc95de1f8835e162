package solution

func characterReplacement(s string, k int) int {
	longest := 0
	for start := range len(s) {
		var counts [26]int
		most := 0
		for end := start; end < len(s); end++ {
			letter := s[end] - 'A'
			counts[letter]++
			most = max(most, counts[letter])
			length := end - start + 1
			if length-most > k {
				break
			}
			longest = max(longest, length)
		}
	}
	return longest
}
