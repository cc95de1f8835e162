package solution

// Wrong: fills the tree level by level, so it's balanced but not a binary search tree.
func sortedArrayToBST(nums []int) *TreeNode {
	return build(nums, 0)
}

func build(nums []int, i int) *TreeNode {
	if i >= len(nums) {
		return nil
	}
	return &TreeNode{Val: nums[i], Left: build(nums, 2*i+1), Right: build(nums, 2*i+2)}
}
