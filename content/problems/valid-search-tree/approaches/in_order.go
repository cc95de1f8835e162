package solution

func isValidBST(root *TreeNode) bool {
	var ancestors []*TreeNode // whose left subtree is being visited
	var previous *TreeNode
	node := root
	for node != nil || len(ancestors) > 0 {
		for node != nil {
			ancestors = append(ancestors, node)
			node = node.Left
		}
		node = ancestors[len(ancestors)-1]
		ancestors = ancestors[:len(ancestors)-1]
		if previous != nil && node.Val <= previous.Val {
			return false
		}
		previous = node
		node = node.Right
	}
	return true
}
