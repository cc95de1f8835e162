package solution

import (
	"slices"
	"strconv"
)

func isSameTree(p *TreeNode, q *TreeNode) bool {
	return slices.Equal(preorder(p, nil), preorder(q, nil))
}

func preorder(node *TreeNode, values []string) []string {
	if node == nil {
		return append(values, "missing") // the missing children determine the shape
	}
	values = append(values, strconv.Itoa(node.Val))
	values = preorder(node.Left, values)
	return preorder(node.Right, values)
}
