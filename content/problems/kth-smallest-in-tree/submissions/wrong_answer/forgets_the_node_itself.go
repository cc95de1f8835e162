package solution

// Wrong: doesn't count the current node when it moves into the right subtree.
func kthSmallest(root *TreeNode, k int) int {
	node := root
	for {
		smaller := size(node.Left)
		switch {
		case k <= smaller && node.Left != nil:
			node = node.Left
		case k > smaller+1 && node.Right != nil:
			k -= smaller
			node = node.Right
		default:
			return node.Val
		}
	}
}

func size(node *TreeNode) int {
	if node == nil {
		return 0
	}
	return size(node.Left) + 1 + size(node.Right)
}
