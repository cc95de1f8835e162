package solution

// Wrong: returns the original head, which is no longer first when `left` is 1.
func reverseBetween(head *ListNode, left int, right int) *ListNode {
	before := &ListNode{Next: head}
	for i := 1; i < left; i++ {
		before = before.Next
	}
	tail := before.Next
	for i := left; i < right; i++ {
		moved := tail.Next
		tail.Next = moved.Next
		moved.Next = before.Next
		before.Next = moved
	}
	return head
}
