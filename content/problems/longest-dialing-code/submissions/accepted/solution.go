package solution

type trieNode struct {
	children map[rune]*trieNode
	isCode   bool
}

func newNode() *trieNode {
	return &trieNode{children: map[rune]*trieNode{}}
}

func longestCodes(codes []string, numbers []string) []string {
	root := newNode()
	for _, code := range codes {
		node := root
		for _, digit := range code {
			if node.children[digit] == nil {
				node.children[digit] = newNode()
			}
			node = node.children[digit]
		}
		node.isCode = true
	}

	result := make([]string, len(numbers))
	for i, phone := range numbers {
		result[i] = lookUp(root, phone)
	}
	return result
}

func lookUp(root *trieNode, phone string) string {
	longest := 0
	node := root
	for i, digit := range phone {
		node = node.children[digit]
		if node == nil {
			break
		}
		if node.isCode {
			longest = i + 1
		}
	}
	return phone[:longest]
}
