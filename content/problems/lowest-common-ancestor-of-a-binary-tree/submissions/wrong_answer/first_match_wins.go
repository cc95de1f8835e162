package solution

// Wrong: returns whichever of `p` and `q` it finds first, without looking for the other.
func lowestCommonAncestor(root *TreeNode, p *TreeNode, q *TreeNode) *TreeNode {
	if root == nil || root == p || root == q {
		return root
	}
	if found := lowestCommonAncestor(root.Left, p, q); found != nil {
		return found
	}
	return lowestCommonAncestor(root.Right, p, q)
}
