# Wrong: loses the second half of the list after splitting it.
class Solution:
    def reorder_list(self, head: ListNode | None) -> None:
        middle = self.middle(head)
        back = self.reversed(middle.next)
        middle.next = None
        self.weave(head, back)

    def middle(self, head: ListNode) -> ListNode:
        slow, fast = head, head.next
        while fast and fast.next:
            slow = slow.next
            fast = fast.next.next
        return slow

    def reversed(self, node: ListNode | None) -> ListNode | None:
        result = None
        while node:
            following = node.next
            node.next = result
            result, node = node, following
        return node

    def weave(self, front: ListNode, back: ListNode | None) -> None:
        while back:
            next_back = back.next
            back.next = front.next
            front.next = back
            front, back = back.next, next_back
