# Wrong: returns a list that contains only the original head.
class Solution:
    def reverse_list(self, head: ListNode | None) -> ListNode | None:
        reversed_part = None
        node = head
        while node:
            node.next = reversed_part
            reversed_part = node
            node = node.next
        return reversed_part
