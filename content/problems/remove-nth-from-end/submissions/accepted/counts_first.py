class Solution:
    def remove_nth_from_end(self, head: ListNode | None, n: int) -> ListNode | None:
        length = 0
        node = head
        while node:
            length += 1
            node = node.next
        dummy = before = ListNode(0, head)
        for _ in range(length - n):
            before = before.next
        before.next = before.next.next
        return dummy.next
