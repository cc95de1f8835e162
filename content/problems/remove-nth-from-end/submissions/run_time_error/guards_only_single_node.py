# Wrong: handles a single node, but crashes when it has to remove the head of a longer list.
class Solution:
    def remove_nth_from_end(self, head: ListNode | None, n: int) -> ListNode | None:
        if not head.next:
            return None
        ahead = head
        for _ in range(n):
            ahead = ahead.next
        before = head
        while ahead.next:
            ahead = ahead.next
            before = before.next
        before.next = before.next.next
        return head
