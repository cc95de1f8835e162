package solution

// Wrong: undercounts the list's length by one.
func rotateRight(head *ListNode, k int) *ListNode {
	if head == nil || head.Next == nil {
		return head
	}
	length := 0
	tail := head
	for tail.Next != nil {
		tail = tail.Next
		length++
	}
	tail.Next = head
	for i := 0; i < length-k%length; i++ {
		tail = tail.Next
	}
	first := tail.Next
	tail.Next = nil
	return first
}
