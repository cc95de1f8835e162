package solution

func reorderList(head *ListNode) {
	first := head
	for first != nil && first.Next != nil && first.Next.Next != nil {
		beforeLast := first
		for beforeLast.Next.Next != nil {
			beforeLast = beforeLast.Next
		}
		last := beforeLast.Next
		beforeLast.Next = nil
		last.Next = first.Next
		first.Next = last
		first = last.Next
	}
}
