package solution

// Wrong: returns the middle value in a detached node, so the rest of the list is missing.
func middleNode(head *ListNode) *ListNode {
	var values []int
	for node := head; node != nil; node = node.Next {
		values = append(values, node.Val)
	}
	if len(values) == 0 {
		return nil
	}
	return &ListNode{Val: values[len(values)/2]}
}
