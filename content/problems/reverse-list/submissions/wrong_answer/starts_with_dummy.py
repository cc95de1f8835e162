# Wrong: leaves a dummy node at the end of the reversed list.
class Solution:
    def reverse_list(self, head: ListNode | None) -> ListNode | None:
        reversed_part = ListNode()
        node = head
        while node:
            following = node.next
            node.next = reversed_part
            reversed_part = node
            node = following
        return reversed_part
