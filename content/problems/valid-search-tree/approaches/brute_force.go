package solution

func isValidBST(root *TreeNode) bool {
	if root == nil {
		return true
	}
	return allSmaller(root.Left, root.Val) && allLarger(root.Right, root.Val) &&
		isValidBST(root.Left) && isValidBST(root.Right)
}

func allSmaller(node *TreeNode, key int) bool {
	if node == nil {
		return true
	}
	return node.Val < key && allSmaller(node.Left, key) && allSmaller(node.Right, key)
}

func allLarger(node *TreeNode, key int) bool {
	if node == nil {
		return true
	}
	return node.Val > key && allLarger(node.Left, key) && allLarger(node.Right, key)
}
