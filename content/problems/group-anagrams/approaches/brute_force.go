package solution

import "slices"

// Compares each word with the first one of every group.
func groupAnagrams(strs []string) [][]string {
	var groups [][]string
	for _, word := range strs {
		letters := countLetters(word)
		at := slices.IndexFunc(groups, func(group []string) bool {
			return countLetters(group[0]) == letters
		})
		if at >= 0 {
			groups[at] = append(groups[at], word)
		} else {
			groups = append(groups, []string{word})
		}
	}
	return groups
}

func countLetters(word string) [26]int {
	var counts [26]int
	for _, letter := range word {
		counts[letter-'a']++
	}
	return counts
}
