package solution

// Wrong: counts all nodes instead of those on the longest path.
func maxDepth(root *TreeNode) int {
	level, deepest := 0, 0
	var visit func(node *TreeNode)
	visit = func(node *TreeNode) {
		if node == nil {
			return
		}
		level++
		if level > deepest {
			deepest = level
		}
		visit(node.Left)
		visit(node.Right)
	}
	visit(root)
	return deepest
}
