package solution

func removeNthFromEnd(head *ListNode, n int) *ListNode {
	dummy := &ListNode{Next: head}
	before := dummy
	for countAfter(before.Next) != n-1 {
		before = before.Next
	}
	before.Next = before.Next.Next
	return dummy.Next
}

func countAfter(node *ListNode) int {
	count := 0
	for node.Next != nil {
		count++
		node = node.Next
	}
	return count
}
