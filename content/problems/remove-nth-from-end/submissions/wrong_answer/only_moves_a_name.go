package solution

// Wrong: leaves the list unchanged unless it has to remove the head.
func removeNthFromEnd(head *ListNode, n int) *ListNode {
	length := 0
	for node := head; node != nil; node = node.Next {
		length++
	}
	if n == length {
		return head.Next
	}
	found := head
	for i := 0; i < length-n; i++ {
		found = found.Next
	}
	found = found.Next
	return head
}
