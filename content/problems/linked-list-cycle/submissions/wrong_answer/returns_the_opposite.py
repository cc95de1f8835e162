# Wrong: returns the opposite result: `false` if there's a cycle.
class Solution:
    def has_cycle(self, head: ListNode | None) -> bool:
        slow = fast = head
        while fast and fast.next:
            slow = slow.next
            fast = fast.next.next
            if slow is fast:
                return False
        return True
