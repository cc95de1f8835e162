package solution

// Wrong: returns the leftmost node of each level instead of the rightmost.
func rightSideView(root *TreeNode) []int {
	visible := []int{}
	var visit func(node *TreeNode, depth int)
	visit = func(node *TreeNode, depth int) {
		if node == nil {
			return
		}
		if depth == len(visible) {
			visible = append(visible, node.Val)
		}
		visit(node.Left, depth+1)
		visit(node.Right, depth+1)
	}
	visit(root, 0)
	return visible
}
