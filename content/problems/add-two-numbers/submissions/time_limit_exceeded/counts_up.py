# Too slow: adds 1 to the first number as many times as the second one says.
class Solution:
    def add_numbers(self, first: ListNode | None, second: ListNode | None) -> ListNode | None:
        def number(node):
            return node.val + 10 * number(node.next) if node else 0

        total = number(first)
        for _ in range(number(second)):
            total += 1
        head = None
        for digit in str(total):
            head = ListNode(int(digit), head)
        return head
