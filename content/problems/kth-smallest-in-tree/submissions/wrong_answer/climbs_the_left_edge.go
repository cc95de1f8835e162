package solution

// Wrong: only follows left children and never visits a right subtree.
func kthSmallest(root *TreeNode, k int) int {
	var edge []*TreeNode
	for node := root; node != nil; node = node.Left {
		edge = append(edge, node)
	}
	if k > len(edge) {
		k = len(edge)
	}
	return edge[len(edge)-k].Val
}
