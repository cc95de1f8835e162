# Wrong: steps past the end of a list of odd length.
class Solution:
    def reorder_list(self, head: ListNode | None) -> None:
        slow = fast = head
        while fast.next.next:
            slow = slow.next
            fast = fast.next.next
        back, node = None, slow.next
        slow.next = None
        while node:
            node.next, back, node = back, node, node.next
        while back:
            head.next, back.next, head, back = back, head.next, head.next, back.next
