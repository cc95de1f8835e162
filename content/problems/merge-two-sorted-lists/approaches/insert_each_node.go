package solution

func mergeTwoLists(list1 *ListNode, list2 *ListNode) *ListNode {
	dummy := &ListNode{Next: list1}
	for list2 != nil {
		node := list2
		list2 = list2.Next
		before := dummy
		for before.Next != nil && before.Next.Val <= node.Val {
			before = before.Next
		}
		node.Next = before.Next
		before.Next = node
	}
	return dummy.Next
}
