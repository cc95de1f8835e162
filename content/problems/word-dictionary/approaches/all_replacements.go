package solution

import "strings"

type WordDictionary struct {
	words map[string]bool
}

func NewWordDictionary() *WordDictionary {
	return &WordDictionary{words: map[string]bool{}}
}

func (d *WordDictionary) AddWord(word string) {
	d.words[word] = true
}

func (d *WordDictionary) Search(word string) bool {
	before, after, hasDot := strings.Cut(word, ".")
	if !hasDot {
		return d.words[word]
	}
	// Replace the first dot, and leave the others to the recursion.
	for letter := 'a'; letter <= 'z'; letter++ {
		if d.Search(before + string(letter) + after) {
			return true
		}
	}
	return false
}
