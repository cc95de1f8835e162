package solution

// visit is a node or nil, and its level.
type visit struct {
	node  *TreeNode
	level int
}

func maxDepth(root *TreeNode) int {
	deepest := 0
	waiting := []visit{{root, 1}}
	for len(waiting) > 0 {
		last := len(waiting) - 1
		node, level := waiting[last].node, waiting[last].level
		waiting = waiting[:last]
		if node != nil {
			deepest = max(deepest, level)
			waiting = append(waiting, visit{node.Left, level + 1}, visit{node.Right, level + 1})
		}
	}
	return deepest
}
