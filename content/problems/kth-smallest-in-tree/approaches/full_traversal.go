package solution

func kthSmallest(root *TreeNode, k int) int {
	var values []int

	var visit func(node *TreeNode)
	visit = func(node *TreeNode) {
		if node != nil {
			visit(node.Left)
			values = append(values, node.Val)
			visit(node.Right)
		}
	}

	visit(root)
	return values[k-1]
}
