package solution

import "slices"

func mergeKLists(lists []*ListNode) *ListNode {
	var heads []*ListNode
	for _, head := range lists {
		if head != nil {
			heads = append(heads, head)
		}
	}
	dummy := &ListNode{}
	tail := dummy
	for len(heads) > 0 {
		smallest := 0
		for i, head := range heads {
			if head.Val < heads[smallest].Val {
				smallest = i
			}
		}
		tail.Next = heads[smallest]
		tail = tail.Next
		if tail.Next != nil {
			heads[smallest] = tail.Next
		} else {
			heads = slices.Delete(heads, smallest, smallest+1)
		}
	}
	return dummy.Next
}
