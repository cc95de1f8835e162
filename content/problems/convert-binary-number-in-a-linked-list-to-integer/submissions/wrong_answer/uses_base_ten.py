# Wrong: reads the digits in base 10 instead of base 2.
class Solution:
    def get_decimal_value(self, head: ListNode | None) -> int:
        number = 0
        while head:
            number = 10 * number + head.val
            head = head.next
        return number
