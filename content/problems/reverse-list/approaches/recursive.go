package solution

// reverseList reverses the rest of the list, then appends the head to it.
func reverseList(head *ListNode) *ListNode {
	if head == nil || head.Next == nil {
		return head
	}
	reversedPart := reverseList(head.Next)
	head.Next.Next = head
	head.Next = nil
	return reversedPart
}
