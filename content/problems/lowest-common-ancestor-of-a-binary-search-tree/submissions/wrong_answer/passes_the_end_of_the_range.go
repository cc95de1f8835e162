package solution

// Wrong: keeps descending past `p` or `q`, although a node can be its own ancestor.
func lowestCommonAncestor(root *TreeNode, p *TreeNode, q *TreeNode) *TreeNode {
	node := root
	for {
		switch {
		case node.Val <= p.Val && node.Val <= q.Val && node.Right != nil:
			node = node.Right
		case node.Val >= p.Val && node.Val >= q.Val && node.Left != nil:
			node = node.Left
		default:
			return node
		}
	}
}
