# Wrong: keeps the node after a run of duplicates without checking whether it starts another run.
class Solution:
    def delete_duplicates(self, head: ListNode | None) -> ListNode | None:
        dummy = ListNode(0, head)
        kept = dummy
        while kept.next:
            last = kept.next
            while last.next and last.next.val == last.val:
                last = last.next
            if last is kept.next:
                kept = last
            else:
                kept.next = last.next
                kept = kept.next or kept
        return dummy.next
