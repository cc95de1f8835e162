class Solution:
    def reverse_between(self, head: ListNode | None, left: int, right: int) -> ListNode | None:
        values = []
        while head:
            values.append(head.val)
            head = head.next
        values[left - 1 : right] = reversed(values[left - 1 : right])
        result = None
        for value in reversed(values):
            result = ListNode(value, result)
        return result
