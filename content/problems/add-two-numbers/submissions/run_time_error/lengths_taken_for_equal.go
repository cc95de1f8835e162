package solution

// Wrong: reads past the end of a list when the lengths differ or a carry is left over.
func addTwoNumbers(l1 *ListNode, l2 *ListNode) *ListNode {
	front := &ListNode{}
	tail := front
	carry := 0
	for l1 != nil || l2 != nil || carry > 0 {
		sum := l1.Val + l2.Val + carry
		carry = sum / 10
		tail.Next = &ListNode{Val: sum % 10}
		tail, l1, l2 = tail.Next, l1.Next, l2.Next
	}
	return front.Next
}
