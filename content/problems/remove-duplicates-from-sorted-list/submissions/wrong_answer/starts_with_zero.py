# Wrong: treats a 0 at the head of the list as a duplicate and drops it.
class Solution:
    def delete_duplicates(self, head: ListNode | None) -> ListNode | None:
        dummy = last = ListNode()
        previous = 0
        while head:
            if head.val != previous:
                last.next = ListNode(head.val)
                last = last.next
                previous = head.val
            head = head.next
        return dummy.next
