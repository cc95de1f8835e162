package solution

// Wrong: explores a right child only when there's no left child.
func maxDepth(root *TreeNode) int {
	levels := 0
	for node := root; node != nil; levels++ {
		if node.Left != nil {
			node = node.Left
		} else {
			node = node.Right
		}
	}
	return levels
}
