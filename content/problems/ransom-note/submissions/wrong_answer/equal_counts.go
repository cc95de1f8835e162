package solution

// Wrong: requires the note to use every letter in the magazine.
func canConstruct(ransomNote string, magazine string) bool {
	counts := map[rune]int{}
	for _, letter := range magazine {
		counts[letter]++
	}
	for _, letter := range ransomNote {
		counts[letter]--
	}
	for _, count := range counts {
		if count != 0 {
			return false
		}
	}
	return true
}
