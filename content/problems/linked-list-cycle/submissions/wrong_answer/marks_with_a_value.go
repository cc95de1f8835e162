package solution

// Wrong: marks visited nodes with a value that a node may already have.
func hasCycle(head *ListNode) bool {
	const passed = -100_000
	for node := head; node != nil; node = node.Next {
		if node.Val == passed {
			return true
		}
		node.Val = passed
	}
	return false
}
