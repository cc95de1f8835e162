package solution

func hasCycle(head *ListNode) bool {
	visited := map[*ListNode]bool{}
	for node := head; node != nil; node = node.Next {
		if visited[node] {
			return true
		}
		visited[node] = true
	}
	return false
}
