class Solution:
    def remove_elements(self, head: ListNode | None, val: int) -> ListNode | None:
        kept = []
        while head:
            if head.val != val:
                kept.append(head.val)
            head = head.next
        result = None
        for value in reversed(kept):
            result = ListNode(value, result)
        return result
