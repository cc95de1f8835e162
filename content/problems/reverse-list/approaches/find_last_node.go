package solution

func reverseList(head *ListNode) *ListNode {
	remaining := &ListNode{Next: head}
	dummy := &ListNode{}
	tail := dummy
	for remaining.Next != nil {
		beforeLast := remaining
		for beforeLast.Next.Next != nil {
			beforeLast = beforeLast.Next
		}
		tail.Next = beforeLast.Next
		tail = tail.Next
		beforeLast.Next = nil
	}
	return dummy.Next
}
