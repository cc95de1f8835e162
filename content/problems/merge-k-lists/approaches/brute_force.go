package solution

import "slices"

func mergeKLists(lists []*ListNode) *ListNode {
	var values []int
	for _, list := range lists {
		for node := list; node != nil; node = node.Next {
			values = append(values, node.Val)
		}
	}
	slices.Sort(values)
	var head *ListNode
	for _, value := range slices.Backward(values) {
		head = &ListNode{Val: value, Next: head}
	}
	return head
}
