package solution

// Wrong: crashes on every tree, for example because it doesn't stop at a missing node.
func invertTree(root *TreeNode) *TreeNode {
	root.Left, root.Right = root.Right, root.Left
	invertTree(root.Left)
	invertTree(root.Right)
	return root
}
