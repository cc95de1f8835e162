package solution

// Wrong: loses earlier words when you insert another one with the same first letter.
type Trie struct {
	children [26]*Trie
	isWord   bool
}

func NewTrie() *Trie {
	return &Trie{}
}

func (t *Trie) Insert(word string) {
	for _, letter := range word {
		t.children[letter-'a'] = &Trie{}
		t = t.children[letter-'a']
	}
	t.isWord = true
}

func (t *Trie) Search(word string) bool {
	return t.StartsWith(word) && t.find(word).isWord
}

func (t *Trie) StartsWith(prefix string) bool {
	return t.find(prefix) != nil
}

func (t *Trie) find(prefix string) *Trie {
	for i := 0; i < len(prefix) && t != nil; i++ {
		t = t.children[prefix[i]-'a']
	}
	return t
}
