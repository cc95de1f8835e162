# Wrong: compares values instead of nodes, even after the fast pointer has left the list.
class Solution:
    def has_cycle(self, head: ListNode | None) -> bool:
        slow = fast = head
        while fast and fast.next:
            slow = slow.next
            fast = fast.next.next
            if slow.val == fast.val:
                return True
        return False
