package solution

// Wrong: uses the root's index in `inorder` as the size of its left subtree, even when the subtree
// doesn't start at index 0.
func buildTree(preorder []int, inorder []int) *TreeNode {
	position := map[int]int{}
	for i, value := range inorder {
		position[value] = i
	}
	var build func(root, first, last int) *TreeNode
	build = func(root, first, last int) *TreeNode {
		if first > last || root >= len(preorder) {
			return nil
		}
		middle := position[preorder[root]]
		if middle < first || middle > last {
			return nil
		}
		return &TreeNode{
			Val:   preorder[root],
			Left:  build(root+1, first, middle-1),
			Right: build(root+1+middle, middle+1, last),
		}
	}
	return build(0, 0, len(inorder)-1)
}
