# Wrong: goes one node too far before it removes one.
class Solution:
    def remove_nth_from_end(self, head: ListNode | None, n: int) -> ListNode | None:
        dummy = ListNode(next=head)
        ahead = head
        for _ in range(n):
            ahead = ahead.next
        before = head
        while ahead:
            ahead = ahead.next
            before = before.next
        before.next = before.next.next
        return dummy.next
