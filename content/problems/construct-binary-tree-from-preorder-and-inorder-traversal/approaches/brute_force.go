package solution

import "slices"

// Slicing doesn't copy in Go, but the search alone takes O(n²) time in a chain.
func buildTree(preorder []int, inorder []int) *TreeNode {
	if len(preorder) == 0 {
		return nil
	}
	root := &TreeNode{Val: preorder[0]}
	left := slices.Index(inorder, root.Val) // size of the left subtree
	root.Left = buildTree(preorder[1:left+1], inorder[:left])
	root.Right = buildTree(preorder[left+1:], inorder[left+1:])
	return root
}
