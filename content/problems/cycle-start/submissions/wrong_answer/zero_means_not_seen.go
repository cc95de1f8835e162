package solution

// Wrong: treats the head as never seen, so it's one node late when the cycle starts there.
func cycleStart(head *ListNode) int {
	positions := map[*ListNode]int{}
	position := 0
	for node := head; node != nil; node = node.Next {
		if positions[node] != 0 {
			return positions[node]
		}
		positions[node] = position
		position++
	}
	return -1
}
