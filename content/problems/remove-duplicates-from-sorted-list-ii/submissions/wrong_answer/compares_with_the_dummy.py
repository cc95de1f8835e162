# Wrong: treats a lone 0 as a duplicate when it would be the new head.
class Solution:
    def delete_duplicates(self, head: ListNode | None) -> ListNode | None:
        dummy = ListNode(0, head)
        kept = dummy
        while kept.next:
            last = kept.next
            while last.next and last.next.val == last.val:
                last = last.next
            if last is kept.next and last.val != kept.val:
                kept = last
            else:
                kept.next = last.next
        return dummy.next
