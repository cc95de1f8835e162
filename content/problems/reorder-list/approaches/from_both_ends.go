package solution

func reorderList(head *ListNode) {
	var left []*ListNode
	for node := head.Next; node != nil; node = node.Next {
		left = append(left, node)
	}
	tail := head
	for fromBack := true; len(left) > 0; fromBack = !fromBack {
		if fromBack {
			tail.Next = left[len(left)-1]
			left = left[:len(left)-1]
		} else {
			tail.Next = left[0]
			left = left[1:]
		}
		tail = tail.Next
	}
	tail.Next = nil
}
