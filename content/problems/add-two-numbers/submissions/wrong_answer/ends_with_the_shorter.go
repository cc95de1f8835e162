package solution

// Wrong: stops at the end of the shorter list and drops the rest of the longer one.
func addTwoNumbers(l1 *ListNode, l2 *ListNode) *ListNode {
	front := &ListNode{}
	tail := front
	carry := 0
	for l1 != nil && l2 != nil {
		sum := l1.Val + l2.Val + carry
		carry = sum / 10
		tail.Next = &ListNode{Val: sum % 10}
		tail, l1, l2 = tail.Next, l1.Next, l2.Next
	}
	if carry > 0 {
		tail.Next = &ListNode{Val: carry}
	}
	return front.Next
}
