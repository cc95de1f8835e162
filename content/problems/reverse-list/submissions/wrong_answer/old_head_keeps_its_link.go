package solution

// Wrong: leaves a cycle in the list, so the result never ends.
func reverseList(head *ListNode) *ListNode {
	if head == nil {
		return nil
	}
	reversed := head
	for node := head.Next; node != nil; {
		next := node.Next
		node.Next = reversed
		reversed, node = node, next
	}
	return reversed
}
