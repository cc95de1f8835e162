# Follow-up: looks through the rest of the list for copies of each node, and keeps the last one: n² steps.
class Solution:
    def delete_duplicates(self, head: ListNode | None) -> ListNode | None:
        front = tail = ListNode(0)
        while head:
            copies, node = 0, head.next
            while node:
                copies += node.val == head.val
                node = node.next
            if copies == 0:
                tail.next = head
                tail = head
            head = head.next
        return front.next
