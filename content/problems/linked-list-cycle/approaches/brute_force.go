package solution

import "slices"

func hasCycle(head *ListNode) bool {
	var visited []*ListNode
	for node := head; node != nil; node = node.Next {
		if slices.Contains(visited, node) { // scans the slice
			return true
		}
		visited = append(visited, node)
	}
	return false
}
