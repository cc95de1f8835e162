# Wrong: returns the dummy node, so the result starts with an extra 0.
class Solution:
    def remove_nth_from_end(self, head: ListNode | None, n: int) -> ListNode | None:
        dummy = ListNode(next=head)
        ahead = head
        for _ in range(n):
            ahead = ahead.next
        before = dummy
        while ahead:
            ahead = ahead.next
            before = before.next
        before.next = before.next.next
        return dummy
