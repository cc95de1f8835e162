# Wrong: links each pair to the next pair's old first node, which drops that node's partner.
class Solution:
    def swap_pairs(self, head: ListNode | None) -> ListNode | None:
        if not head or not head.next:
            return head
        answer = head.next
        first = head
        while first and first.next:
            second = first.next
            following = second.next
            second.next = first
            first.next = following
            first = following
        return answer
