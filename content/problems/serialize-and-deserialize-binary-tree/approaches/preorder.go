package solution

import (
	"strconv"
	"strings"
)

func serialize(root *TreeNode) string {
	var parts []string
	var write func(node *TreeNode)
	write = func(node *TreeNode) {
		if node == nil {
			parts = append(parts, "#")
			return
		}
		parts = append(parts, strconv.Itoa(node.Val))
		write(node.Left)
		write(node.Right)
	}
	write(root)
	return strings.Join(parts, " ")
}

func deserialize(data string) *TreeNode {
	parts := strings.Fields(data)
	var read func() *TreeNode
	read = func() *TreeNode {
		part := parts[0]
		parts = parts[1:]
		if part == "#" {
			return nil
		}
		value, _ := strconv.Atoi(part)
		node := &TreeNode{Val: value}
		node.Left = read()
		node.Right = read()
		return node
	}
	return read()
}
