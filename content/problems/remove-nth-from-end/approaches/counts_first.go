package solution

func removeNthFromEnd(head *ListNode, n int) *ListNode {
	length := 0
	for node := head; node != nil; node = node.Next {
		length++
	}
	dummy := &ListNode{Next: head}
	before := dummy
	for range length - n {
		before = before.Next
	}
	before.Next = before.Next.Next
	return dummy.Next
}
