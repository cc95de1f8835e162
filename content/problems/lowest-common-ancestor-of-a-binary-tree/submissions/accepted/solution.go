package solution

// Returns p or q if the subtree contains only one of them, and nil if it contains neither.
func lowestCommonAncestor(root *TreeNode, p *TreeNode, q *TreeNode) *TreeNode {
	if root == nil || root == p || root == q {
		return root
	}
	fromLeft := lowestCommonAncestor(root.Left, p, q)
	fromRight := lowestCommonAncestor(root.Right, p, q)
	switch {
	case fromLeft == nil:
		return fromRight
	case fromRight == nil:
		return fromLeft
	default:
		return root
	}
}
