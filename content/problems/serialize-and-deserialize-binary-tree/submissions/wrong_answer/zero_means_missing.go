// Wrong: treats a node with the value 0 as a missing child.
package solution

import (
	"strconv"
	"strings"
)

func serialize(root *TreeNode) string {
	var text strings.Builder
	var write func(node *TreeNode)
	write = func(node *TreeNode) {
		if node == nil {
			text.WriteString("0 ")
			return
		}
		text.WriteString(strconv.Itoa(node.Val) + " ")
		write(node.Left)
		write(node.Right)
	}
	write(root)
	return text.String()
}

func deserialize(data string) *TreeNode {
	parts := strings.Fields(data)
	var read func() *TreeNode
	read = func() *TreeNode {
		if len(parts) == 0 {
			return nil
		}
		value, _ := strconv.Atoi(parts[0])
		parts = parts[1:]
		if value == 0 {
			return nil
		}
		node := &TreeNode{Val: value}
		node.Left = read()
		node.Right = read()
		return node
	}
	return read()
}
