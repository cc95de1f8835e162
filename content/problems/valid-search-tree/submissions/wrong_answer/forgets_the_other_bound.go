package solution

import "math"

// Wrong: compares each node only with its parent, not with all its ancestors.
func isValidBST(root *TreeNode) bool {
	return within(math.MinInt64, root, math.MaxInt64)
}

func within(low int, node *TreeNode, high int) bool {
	if node == nil {
		return true
	}
	if node.Val <= low || node.Val >= high {
		return false
	}
	return within(math.MinInt64, node.Left, node.Val) && within(node.Val, node.Right, math.MaxInt64)
}
