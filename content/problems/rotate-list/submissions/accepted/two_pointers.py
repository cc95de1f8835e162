class Solution:
    def rotate_right(self, head: ListNode | None, k: int) -> ListNode | None:
        length = 0
        node = head
        while node:
            length += 1
            node = node.next
        if length == 0 or k % length == 0:
            return head
        ahead = behind = head
        for _ in range(k % length):
            ahead = ahead.next
        while ahead.next:
            ahead, behind = ahead.next, behind.next
        first = behind.next
        behind.next = None
        ahead.next = head
        return first
