class Solution:
    def sort_list(self, head: ListNode | None) -> ListNode | None:
        values = []
        node = head
        while node:
            values.append(node.val)
            node = node.next
        node = head
        for value in sorted(values):
            node.val = value
            node = node.next
        return head
