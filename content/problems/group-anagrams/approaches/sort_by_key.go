package solution

import (
	"cmp"
	"slices"
)

type keyedWord struct {
	key, word string
}

func groupAnagrams(strs []string) [][]string {
	keyed := make([]keyedWord, len(strs))
	for i, word := range strs {
		letters := []byte(word)
		slices.Sort(letters)
		keyed[i] = keyedWord{string(letters), word}
	}
	slices.SortFunc(keyed, func(a, b keyedWord) int { return cmp.Compare(a.key, b.key) })

	var groups [][]string
	for i, each := range keyed {
		if i == 0 || each.key != keyed[i-1].key {
			groups = append(groups, nil)
		}
		last := len(groups) - 1
		groups[last] = append(groups[last], each.word)
	}
	return groups
}
