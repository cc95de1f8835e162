# Wrong: returns an empty list whenever it has to remove the head.
class Solution:
    def remove_nth_from_end(self, head: ListNode | None, n: int) -> ListNode | None:
        dummy = ListNode(next=head)
        ahead = head
        for _ in range(n):
            ahead = ahead.next
        if not ahead:
            return None
        before = dummy
        while ahead:
            ahead = ahead.next
            before = before.next
        before.next = before.next.next
        return dummy.next
