class Solution:
    def delete_duplicates(self, head: ListNode | None) -> ListNode | None:
        values = []
        while head:
            values.append(head.val)
            head = head.next
        dummy = tail = ListNode(0)
        for value in values:
            if values.count(value) == 1:
                tail.next = ListNode(value)
                tail = tail.next
        return dummy.next
