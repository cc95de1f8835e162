package solution

// Wrong: appends the final carry even when it's 0.
func addTwoNumbers(l1 *ListNode, l2 *ListNode) *ListNode {
	front := &ListNode{}
	tail := front
	carry := 0
	for l1 != nil || l2 != nil {
		sum := carry
		if l1 != nil {
			sum += l1.Val
			l1 = l1.Next
		}
		if l2 != nil {
			sum += l2.Val
			l2 = l2.Next
		}
		carry = sum / 10
		tail.Next = &ListNode{Val: sum % 10}
		tail = tail.Next
	}
	tail.Next = &ListNode{Val: carry}
	return front.Next
}
