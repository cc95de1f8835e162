package solution

func buildTree(preorder []int, inorder []int) *TreeNode {
	root := &TreeNode{Val: preorder[0]}
	open := []*TreeNode{root} // nodes whose right subtree hasn't started
	next := 0                 // in inorder
	for _, value := range preorder[1:] {
		node := &TreeNode{Val: value}
		var parent *TreeNode
		for len(open) > 0 && open[len(open)-1].Val == inorder[next] {
			parent = open[len(open)-1]
			open = open[:len(open)-1]
			next++
		}
		if parent == nil {
			open[len(open)-1].Left = node
		} else {
			parent.Right = node
		}
		open = append(open, node)
	}
	return root
}
