package solution

// Wrong: drops the last distinct value.
func deleteDuplicates(head *ListNode) *ListNode {
	dummy := &ListNode{}
	last := dummy
	for node := head; node != nil && node.Next != nil; node = node.Next {
		if node.Val != node.Next.Val {
			last.Next = &ListNode{Val: node.Val}
			last = last.Next
		}
	}
	return dummy.Next
}
