# Wrong: returns an empty list when no value is below `x`.
class Solution:
    def partition(self, head: ListNode | None, x: int) -> ListNode | None:
        low = low_dummy = ListNode()
        high = high_dummy = ListNode()
        node = head
        while node:
            if node.val < x:
                low.next = node
                low = node
            else:
                high.next = node
                high = node
            node = node.next
        head = low_dummy.next
        high.next = None
        low.next = high_dummy.next
        return head
