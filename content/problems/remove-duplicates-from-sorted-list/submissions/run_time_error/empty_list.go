package solution

// Wrong: crashes on an empty list.
func deleteDuplicates(head *ListNode) *ListNode {
	node := head
	for node.Next != nil {
		if node.Next.Val == node.Val {
			node.Next = node.Next.Next
		} else {
			node = node.Next
		}
	}
	return head
}
