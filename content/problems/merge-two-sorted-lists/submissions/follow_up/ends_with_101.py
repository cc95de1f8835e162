# Treats the end of a list as the value 101.
class Solution:
    def merge_lists(self, first: ListNode | None, second: ListNode | None) -> ListNode | None:
        front = tail = ListNode(0)
        while first or second:
            if (first.val if first else 101) <= (second.val if second else 101):
                tail.next, first = first, first.next
            else:
                tail.next, second = second, second.next
            tail = tail.next
        return front.next
