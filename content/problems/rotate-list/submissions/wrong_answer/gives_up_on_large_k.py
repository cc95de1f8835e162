# Wrong: returns the list unchanged when `k` is larger than its length.
class Solution:
    def rotate_right(self, head: ListNode | None, k: int) -> ListNode | None:
        ahead = head
        for _ in range(k):
            if ahead is None:
                return head
            ahead = ahead.next
        if ahead is None:
            return head
        behind = head
        while ahead.next:
            ahead, behind = ahead.next, behind.next
        ahead.next = head
        first = behind.next
        behind.next = None
        return first
