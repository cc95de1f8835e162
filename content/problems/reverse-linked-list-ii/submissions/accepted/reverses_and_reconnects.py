class Solution:
    def reverse_between(self, head: ListNode | None, left: int, right: int) -> ListNode | None:
        dummy = before = ListNode(0, head)
        for _ in range(left - 1):
            before = before.next
        first = node = before.next
        previous = None
        for _ in range(right - left + 1):
            following = node.next
            node.next = previous
            previous, node = node, following
        before.next = previous
        first.next = node  # the old first node is the last one of the part now
        return dummy.next
