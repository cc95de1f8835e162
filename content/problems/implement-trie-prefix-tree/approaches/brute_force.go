package solution

import "strings"

type Trie struct {
	words map[string]bool
}

func NewTrie() *Trie {
	return &Trie{words: map[string]bool{}}
}

func (t *Trie) Insert(word string) {
	t.words[word] = true
}

func (t *Trie) Search(word string) bool {
	return t.words[word]
}

func (t *Trie) StartsWith(prefix string) bool {
	for word := range t.words {
		if strings.HasPrefix(word, prefix) {
			return true
		}
	}
	return false
}
