class Solution:
    def partition(self, head: ListNode | None, x: int) -> ListNode | None:
        values = []
        node = head
        while node:
            values.append(node.val)
            node = node.next
        values.sort(key=lambda value: value >= x)  # stable: each group keeps its order
        node = head
        for value in values:
            node.val = value
            node = node.next
        return head
