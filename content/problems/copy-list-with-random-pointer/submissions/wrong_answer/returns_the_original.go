// Wrong: fails on every nonempty list, for example because it returns original nodes.
package solution

func copyRandomList(head *RandomNode) *RandomNode {
	return head
}
