package solution

// Traverses the tree from the root once per level.
func levelOrder(root *TreeNode) [][]int {
	levels := [][]int{}
	for {
		values := collect(root, len(levels), nil)
		if len(values) == 0 {
			return levels
		}
		levels = append(levels, values)
	}
}

// collect appends the values that are the given number of levels below the node.
func collect(node *TreeNode, below int, values []int) []int {
	if node == nil {
		return values
	}
	if below == 0 {
		return append(values, node.Val)
	}
	values = collect(node.Left, below-1, values)
	return collect(node.Right, below-1, values)
}
