# Wrong: leaves the node at position `right` out of the reversal.
class Solution:
    def reverse_between(self, head: ListNode | None, left: int, right: int) -> ListNode | None:
        dummy = before = ListNode(0, head)
        for _ in range(left - 1):
            before = before.next
        tail = before.next
        for _ in range(right - left - 1):
            moved = tail.next
            tail.next = moved.next
            moved.next = before.next
            before.next = moved
        return dummy.next
