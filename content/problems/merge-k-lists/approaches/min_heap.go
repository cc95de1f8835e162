package solution

import "container/heap"

func mergeKLists(lists []*ListNode) *ListNode {
	fronts := &minHeap{}
	for _, list := range lists {
		if list != nil {
			heap.Push(fronts, list)
		}
	}
	dummy := &ListNode{}
	tail := dummy
	for fronts.Len() > 0 {
		tail.Next = heap.Pop(fronts).(*ListNode)
		tail = tail.Next
		if tail.Next != nil {
			heap.Push(fronts, tail.Next)
		}
	}
	return dummy.Next
}

// minHeap implements heap.Interface, with the smallest value on top.
type minHeap []*ListNode

func (h minHeap) Len() int           { return len(h) }
func (h minHeap) Less(i, j int) bool { return h[i].Val < h[j].Val }
func (h minHeap) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *minHeap) Push(node any)     { *h = append(*h, node.(*ListNode)) }

func (h *minHeap) Pop() any {
	last := len(*h) - 1
	node := (*h)[last]
	*h = (*h)[:last]
	return node
}
