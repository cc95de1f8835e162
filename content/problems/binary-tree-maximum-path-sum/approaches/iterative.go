package solution

import "slices"

func maxPathSum(root *TreeNode) int {
	parentsFirst := []*TreeNode{root}
	for i := 0; i < len(parentsFirst); i++ {
		node := parentsFirst[i]
		if node.Left != nil {
			parentsFirst = append(parentsFirst, node.Left)
		}
		if node.Right != nil {
			parentsFirst = append(parentsFirst, node.Right)
		}
	}

	down := map[*TreeNode]int{} // best sum of a path down from each node; 0 for nil
	best := root.Val
	for _, node := range slices.Backward(parentsFirst) {
		left := max(0, down[node.Left])
		right := max(0, down[node.Right])
		best = max(best, node.Val+left+right)
		down[node] = node.Val + max(left, right)
	}
	return best
}
