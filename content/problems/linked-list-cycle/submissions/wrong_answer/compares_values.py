# Wrong: compares the two pointers' values instead of the nodes themselves.
class Solution:
    def has_cycle(self, head: ListNode | None) -> bool:
        slow = fast = head
        while fast and fast.next:
            slow = slow.next
            fast = fast.next.next
            if fast and slow.val == fast.val:
                return True
        return False
