# Wrong: moves two steps without checking that the first step reaches a node.
class Solution:
    def has_cycle(self, head: ListNode | None) -> bool:
        slow = fast = head
        while fast:
            slow = slow.next
            fast = fast.next.next
            if slow is fast:
                return True
        return False
