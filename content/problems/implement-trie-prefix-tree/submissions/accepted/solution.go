package solution

type Trie struct {
	children [26]*Trie
	isWord   bool
}

func NewTrie() *Trie {
	return &Trie{}
}

func (t *Trie) Insert(word string) {
	node := t
	for _, letter := range word {
		if node.children[letter-'a'] == nil {
			node.children[letter-'a'] = &Trie{}
		}
		node = node.children[letter-'a']
	}
	node.isWord = true
}

func (t *Trie) Search(word string) bool {
	node := t.find(word)
	return node != nil && node.isWord
}

func (t *Trie) StartsWith(prefix string) bool {
	return t.find(prefix) != nil
}

// find returns nil if no word starts with the prefix.
func (t *Trie) find(prefix string) *Trie {
	node := t
	for i := 0; i < len(prefix) && node != nil; i++ {
		node = node.children[prefix[i]-'a']
	}
	return node
}
