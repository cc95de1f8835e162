package solution

import (
	"maps"
	"slices"
)

func groupAnagrams(strs []string) [][]string {
	groups := map[string][]string{}
	for _, word := range strs {
		// Two words are anagrams exactly if their sorted letters are equal.
		letters := []byte(word)
		slices.Sort(letters)
		key := string(letters)
		groups[key] = append(groups[key], word)
	}
	return slices.Collect(maps.Values(groups))
}
