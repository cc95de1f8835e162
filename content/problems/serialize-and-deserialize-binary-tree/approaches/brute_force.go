package solution

import (
	"strconv"
	"strings"
)

func serialize(root *TreeNode) string {
	var lines []string
	var write func(node *TreeNode, path string)
	write = func(node *TreeNode, path string) {
		if node != nil {
			lines = append(lines, path+"="+strconv.Itoa(node.Val))
			write(node.Left, path+"L")
			write(node.Right, path+"R")
		}
	}
	write(root, "")
	return strings.Join(lines, "\n")
}

func deserialize(data string) *TreeNode {
	above := &TreeNode{} // the root is its left child
	for _, line := range strings.Fields(data) {
		path, digits, _ := strings.Cut("L"+line, "=")
		value, _ := strconv.Atoi(digits)
		steps, last := path[:len(path)-1], path[len(path)-1]
		parent := above
		for _, step := range steps {
			if step == 'L' {
				parent = parent.Left
			} else {
				parent = parent.Right
			}
		}
		if last == 'L' {
			parent.Left = &TreeNode{Val: value}
		} else {
			parent.Right = &TreeNode{Val: value}
		}
	}
	return above.Left
}
