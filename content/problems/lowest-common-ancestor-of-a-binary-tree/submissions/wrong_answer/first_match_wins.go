package solution

// Wrong: returns what the left side found without searching the right side.
func lowestCommonAncestor(root *TreeNode, p *TreeNode, q *TreeNode) *TreeNode {
	if root == nil || root == p || root == q {
		return root
	}
	if found := lowestCommonAncestor(root.Left, p, q); found != nil {
		return found
	}
	return lowestCommonAncestor(root.Right, p, q)
}
