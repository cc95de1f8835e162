package solution

// Wrong: takes one node from each list at a time, although one list may have several smaller values
// in a row.
func mergeTwoLists(list1 *ListNode, list2 *ListNode) *ListNode {
	front := &ListNode{}
	tail := front
	for list1 != nil && list2 != nil {
		smaller, larger := list1, list2
		if larger.Val < smaller.Val {
			smaller, larger = larger, smaller
		}
		list1, list2 = list1.Next, list2.Next
		tail.Next, smaller.Next = smaller, larger
		tail = larger
	}
	tail.Next = list1
	if list1 == nil {
		tail.Next = list2
	}
	return front.Next
}
