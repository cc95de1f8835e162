package solution

// Finds the smallest subtree that has as many nodes in the range as the whole tree.
func lowestCommonAncestor(root *TreeNode, p *TreeNode, q *TreeNode) *TreeNode {
	low, high := min(p.Val, q.Val), max(p.Val, q.Val)
	return smallest(root, low, high, count(root, low, high))
}

// smallest returns nil if the subtree doesn't have them all.
func smallest(node *TreeNode, low, high, total int) *TreeNode {
	if node == nil || count(node, low, high) < total {
		return nil
	}
	if left := smallest(node.Left, low, high, total); left != nil {
		return left
	}
	if right := smallest(node.Right, low, high, total); right != nil {
		return right
	}
	return node
}

func count(node *TreeNode, low, high int) int {
	if node == nil {
		return 0
	}
	here := 0
	if low <= node.Val && node.Val <= high {
		here = 1
	}
	return here + count(node.Left, low, high) + count(node.Right, low, high)
}
