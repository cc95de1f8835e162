package solution

func maxDepth(root *TreeNode) int {
	levels := 0
	var level []*TreeNode
	if root != nil {
		level = append(level, root)
	}
	for len(level) > 0 {
		levels++
		var children []*TreeNode
		for _, node := range level {
			if node.Left != nil {
				children = append(children, node.Left)
			}
			if node.Right != nil {
				children = append(children, node.Right)
			}
		}
		level = children
	}
	return levels
}
