package solution

import "regexp"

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
	pattern := regexp.MustCompile("^" + word + "$") // a dot matches any letter
	for stored := range d.words {
		if pattern.MatchString(stored) {
			return true
		}
	}
	return false
}
