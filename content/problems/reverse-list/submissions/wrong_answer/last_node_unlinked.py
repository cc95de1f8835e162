# Wrong: returns the last node without linking it to the others.
class Solution:
    def reverse_list(self, head: ListNode | None) -> ListNode | None:
        reversed_part = None
        node = head
        while node and node.next:
            following = node.next
            node.next = reversed_part
            reversed_part = node
            node = following
        return node
