# Follow-up: for each node of the part, walks from the head to the one that has to come next.
class Solution:
    def reverse_between(self, head: ListNode | None, left: int, right: int) -> ListNode | None:
        dummy = last = ListNode()
        position, node = 1, head
        while node:
            source = node
            if left <= position <= right:
                source = head
                for _ in range(left + right - position - 1):
                    source = source.next
            last.next = ListNode(source.val)
            last = last.next
            position, node = position + 1, node.next
        return dummy.next
