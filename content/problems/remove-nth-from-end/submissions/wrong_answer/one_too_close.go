package solution

// Wrong: removes the node after the correct one.
func removeNthFromEnd(head *ListNode, n int) *ListNode {
	front := &ListNode{Next: head}
	ahead := head
	for i := 1; i < n; i++ {
		ahead = ahead.Next
	}
	before := front
	for ahead != nil {
		ahead = ahead.Next
		before = before.Next
	}
	if before.Next != nil {
		before.Next = before.Next.Next
	}
	return front.Next
}
