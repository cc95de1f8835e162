package solution

import (
	"slices"
	"strings"
)

// Tries every order of the letters.
func alienOrder(words []string) string {
	letters := []byte(strings.Join(words, ""))
	slices.Sort(letters)
	return search("", string(slices.Compact(letters)), words)
}

// search tries every way to continue the order with the remaining letters.
func search(order, letters string, words []string) string {
	if letters == "" && isSorted(words, order) {
		return order
	}
	for i, letter := range letters {
		rest := letters[:i] + letters[i+1:]
		if found := search(order+string(letter), rest, words); found != "" {
			return found
		}
	}
	return ""
}

func isSorted(words []string, order string) bool {
	translated := make([][]int, len(words))
	for i, word := range words {
		for _, letter := range word {
			translated[i] = append(translated[i], strings.IndexRune(order, letter))
		}
	}
	return slices.IsSortedFunc(translated, slices.Compare)
}
