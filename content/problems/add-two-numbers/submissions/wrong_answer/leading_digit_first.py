# Wrong: treats the head as the most significant digit instead of the ones digit.
class Solution:
    def add_two_numbers(self, l1: ListNode | None, l2: ListNode | None) -> ListNode | None:
        front = tail = ListNode()
        for digit in str(self.number(l1) + self.number(l2)):
            tail.next = ListNode(int(digit))
            tail = tail.next
        return front.next

    def number(self, node: ListNode | None) -> int:
        number = 0
        while node:
            number = number * 10 + node.val
            node = node.next
        return number
