package solution

import "maps"

func buildTree(preorder []int, inorder []int) *TreeNode {
	root := &TreeNode{Val: preorder[0]}
	split := 1 // where the right subtree starts in both lists
	for !maps.Equal(setOf(preorder[split:]), setOf(inorder[split:])) {
		split++
	}
	if split > 1 {
		root.Left = buildTree(preorder[1:split], inorder[:split-1])
	}
	if split < len(preorder) {
		root.Right = buildTree(preorder[split:], inorder[split:])
	}
	return root
}

func setOf(values []int) map[int]bool {
	set := make(map[int]bool, len(values))
	for _, value := range values {
		set[value] = true
	}
	return set
}
