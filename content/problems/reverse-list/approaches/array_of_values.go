package solution

func reverseList(head *ListNode) *ListNode {
	var values []int
	for node := head; node != nil; node = node.Next {
		values = append(values, node.Val)
	}

	last := len(values) - 1
	for node := head; node != nil; node = node.Next {
		node.Val = values[last]
		last--
	}
	return head
}
