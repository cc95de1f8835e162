package solution

// Wrong: only compares the first and last values, as happens after reversing the whole list in
// place.
func isPalindrome(head *ListNode) bool {
	var reversed *ListNode
	for node := head; node != nil; {
		next := node.Next
		node.Next = reversed
		reversed, node = node, next
	}
	for head != nil && reversed != nil {
		if head.Val != reversed.Val {
			return false
		}
		head, reversed = head.Next, reversed.Next
	}
	return true
}
