# Wrong: doesn't handle an empty list.
class Solution:
    def reverse_list(self, head: ListNode | None) -> ListNode | None:
        if head.next is None:
            return head
        reversed_part = self.reverse_list(head.next)
        head.next.next = head
        head.next = None
        return reversed_part
