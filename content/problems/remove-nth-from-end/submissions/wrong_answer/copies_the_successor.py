# Wrong: doesn't remove the last node when `n` is 1.
class Solution:
    def remove_nth_from_end(self, head: ListNode | None, n: int) -> ListNode | None:
        if head.next is None:
            return None
        ahead = node = head
        for _ in range(n):
            ahead = ahead.next
        while ahead:
            ahead, node = ahead.next, node.next
        if node.next:
            node.val, node.next = node.next.val, node.next.next
        return head
