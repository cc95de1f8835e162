class Solution:
    def get_decimal_value(self, head: ListNode | None) -> int:
        digits = []
        node = head
        while node:
            digits.append(str(node.val))
            node = node.next
        return int("".join(digits), 2)
