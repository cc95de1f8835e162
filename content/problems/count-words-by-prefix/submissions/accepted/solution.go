package solution

type trieNode struct {
	children map[rune]*trieNode
	count    int // words that start with this prefix
}

func newNode() *trieNode {
	return &trieNode{children: map[rune]*trieNode{}}
}

func countByPrefix(words []string, prefixes []string) []int {
	root := newNode()
	for _, word := range words {
		node := root
		for _, char := range word {
			if node.children[char] == nil {
				node.children[char] = newNode()
			}
			node = node.children[char]
			node.count++
		}
	}

	result := make([]int, len(prefixes))
	for i, prefix := range prefixes {
		result[i] = lookUp(root, prefix)
	}
	return result
}

func lookUp(root *trieNode, prefix string) int {
	node := root
	for _, char := range prefix {
		node = node.children[char]
		if node == nil {
			return 0
		}
	}
	return node.count
}
