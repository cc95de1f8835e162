package solution

// Wrong: returns the dummy node, so the result starts with an extra 0.
func mergeTwoLists(list1 *ListNode, list2 *ListNode) *ListNode {
	front := &ListNode{}
	tail := front
	for list1 != nil && list2 != nil {
		if list1.Val <= list2.Val {
			tail.Next, list1 = list1, list1.Next
		} else {
			tail.Next, list2 = list2, list2.Next
		}
		tail = tail.Next
	}
	if list1 != nil {
		tail.Next = list1
	} else {
		tail.Next = list2
	}
	return front
}
