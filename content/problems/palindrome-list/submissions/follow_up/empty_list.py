# Follow-up: looks at the node after the head without checking that there is a head.
class Solution:
    def is_palindrome(self, head: ListNode | None) -> bool:
        values = [head.val]
        while head.next:
            head = head.next
            values.append(head.val)
        return values == values[::-1]
