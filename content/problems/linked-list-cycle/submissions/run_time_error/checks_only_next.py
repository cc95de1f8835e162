# Wrong: crashes on an empty list, and steps past the end of a list of even length.
class Solution:
    def has_cycle(self, head: ListNode | None) -> bool:
        slow = fast = head
        while fast.next:
            slow = slow.next
            fast = fast.next.next
            if slow is fast:
                return True
        return False
