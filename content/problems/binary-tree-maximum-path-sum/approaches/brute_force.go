package solution

func maxPathSum(root *TreeNode) int {
	neighbors := map[*TreeNode][]*TreeNode{root: nil}
	var connect func(node *TreeNode)
	connect = func(node *TreeNode) {
		for _, child := range []*TreeNode{node.Left, node.Right} {
			if child != nil {
				neighbors[node] = append(neighbors[node], child)
				neighbors[child] = []*TreeNode{node}
				connect(child)
			}
		}
	}

	// The best sum of a path that starts here and doesn't go back.
	var bestFrom func(node, previous *TreeNode) int
	bestFrom = func(node, previous *TreeNode) int {
		best := node.Val
		for _, neighbor := range neighbors[node] {
			if neighbor != previous {
				best = max(best, node.Val+bestFrom(neighbor, node))
			}
		}
		return best
	}

	connect(root)
	best := root.Val
	for start := range neighbors {
		best = max(best, bestFrom(start, nil))
	}
	return best
}
