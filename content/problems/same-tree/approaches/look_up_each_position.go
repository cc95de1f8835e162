package solution

func isSameTree(p *TreeNode, q *TreeNode) bool {
	return allFound(p, q, nil) && allFound(q, p, nil)
}

// allFound checks that this node and all below it are in the other tree, at the same positions.
func allFound(node, otherRoot *TreeNode, turns []string) bool {
	if node == nil {
		return true
	}
	other := otherRoot
	for _, turn := range turns { // the ancestors have been found already
		if turn == "left" {
			other = other.Left
		} else {
			other = other.Right
		}
	}
	if other == nil || other.Val != node.Val {
		return false
	}
	return allFound(node.Left, otherRoot, append(turns, "left")) &&
		allFound(node.Right, otherRoot, append(turns, "right"))
}
