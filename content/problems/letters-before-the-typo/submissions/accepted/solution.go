package solution

type trieNode struct {
	children map[rune]*trieNode
}

func newNode() *trieNode {
	return &trieNode{children: map[rune]*trieNode{}}
}

func lettersBeforeTypo(words []string, typed []string) []int {
	root := newNode()
	for _, word := range words {
		node := root
		for _, char := range word {
			if node.children[char] == nil {
				node.children[char] = newNode()
			}
			node = node.children[char]
		}
	}

	result := make([]int, len(typed))
	for i, text := range typed {
		result[i] = lookUp(root, text)
	}
	return result
}

func lookUp(root *trieNode, text string) int {
	node := root
	for i, char := range text {
		node = node.children[char]
		if node == nil {
			return i
		}
	}
	return len(text)
}
