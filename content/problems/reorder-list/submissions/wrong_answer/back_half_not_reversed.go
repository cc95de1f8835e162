package solution

// Wrong: merges the two halves without reversing the second one.
func reorderList(head *ListNode) {
	slow, fast := head, head
	for fast != nil && fast.Next != nil {
		slow, fast = slow.Next, fast.Next.Next
	}
	back := slow.Next
	slow.Next = nil
	for front := head; back != nil; {
		next := back.Next
		back.Next = front.Next
		front.Next = back
		front, back = back.Next, next
	}
}
