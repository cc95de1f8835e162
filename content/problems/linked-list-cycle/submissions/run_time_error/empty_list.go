package solution

// Wrong: doesn't handle an empty list.
func hasCycle(head *ListNode) bool {
	slow, fast := head, head.Next
	for slow != fast {
		if fast == nil || fast.Next == nil {
			return false
		}
		slow, fast = slow.Next, fast.Next.Next
	}
	return true
}
