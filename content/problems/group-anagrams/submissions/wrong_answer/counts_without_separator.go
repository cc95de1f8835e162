package solution

import (
	"strconv"
	"strings"
)

// Wrong: joins the letter counts without a separator, so the counts 1, 11 look like 11, 1.
func groupAnagrams(strs []string) [][]string {
	groups := map[string][]string{}
	for _, word := range strs {
		var key strings.Builder
		for letter := 'a'; letter <= 'z'; letter++ {
			key.WriteString(strconv.Itoa(strings.Count(word, string(letter))))
		}
		groups[key.String()] = append(groups[key.String()], word)
	}
	answer := [][]string{}
	for _, group := range groups {
		answer = append(answer, group)
	}
	return answer
}
