# Wrong: moves values equal to `x` ahead of larger ones.
class Solution:
    def partition(self, head: ListNode | None, x: int) -> ListNode | None:
        values = []
        while head:
            values.append(head.val)
            head = head.next
        values.sort(key=lambda value: (value >= x, value > x))
        for value in reversed(values):
            head = ListNode(value, head)
        return head
