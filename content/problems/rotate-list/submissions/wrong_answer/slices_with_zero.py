# Wrong: doubles the list when `k` is a multiple of its length.
class Solution:
    def rotate_right(self, head: ListNode | None, k: int) -> ListNode | None:
        values: list[int] = []
        while head:
            values.append(head.val)
            head = head.next
        if not values:
            return None
        k %= len(values)
        for value in reversed(values[-k:] + values[: len(values) - k]):
            head = ListNode(value, head)
        return head
