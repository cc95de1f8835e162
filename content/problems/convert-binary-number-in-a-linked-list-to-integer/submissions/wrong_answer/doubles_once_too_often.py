# Wrong: doubles one time too many, so the result is twice what it should be.
class Solution:
    def get_decimal_value(self, head: ListNode | None) -> int:
        number = 0
        while head:
            number = 2 * (number + head.val)
            head = head.next
        return number
