# Wrong: crashes on an empty list.
class Solution:
    def rotate_right(self, head: ListNode | None, k: int) -> ListNode | None:
        values: list[int] = []
        while head:
            values.append(head.val)
            head = head.next
        k %= len(values)
        for value in reversed(values[-k:] + values[:-k] if k else values):
            head = ListNode(value, head)
        return head
