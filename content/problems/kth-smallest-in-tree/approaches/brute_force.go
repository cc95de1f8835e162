package solution

import "slices"

// Collects all values and sorts them.
func kthSmallest(root *TreeNode, k int) int {
	var values []int

	var collect func(node *TreeNode)
	collect = func(node *TreeNode) {
		if node != nil {
			values = append(values, node.Val)
			collect(node.Left)
			collect(node.Right)
		}
	}

	collect(root)
	slices.Sort(values)
	return values[k-1]
}
