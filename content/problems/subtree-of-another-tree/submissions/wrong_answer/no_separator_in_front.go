package solution

import (
	"strconv"
	"strings"
)

// Wrong: serializes the trees without a separator before each value, so 2 matches the end of 12.
func isSubtree(root *TreeNode, subRoot *TreeNode) bool {
	var text, part strings.Builder
	write(root, &text)
	write(subRoot, &part)
	return strings.Contains(text.String(), part.String())
}

func write(node *TreeNode, text *strings.Builder) {
	if node == nil {
		text.WriteString("#,")
		return
	}
	text.WriteString(strconv.Itoa(node.Val) + ",")
	write(node.Left, text)
	write(node.Right, text)
}
