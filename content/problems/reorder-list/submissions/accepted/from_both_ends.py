from collections import deque


class Solution:
    def reorder_list(self, head: ListNode | None) -> None:
        left: deque[ListNode] = deque()
        node = head.next
        while node:
            left.append(node)
            node = node.next
        tail = head
        from_back = True
        while left:
            tail.next = left.pop() if from_back else left.popleft()
            tail = tail.next
            from_back = not from_back
        tail.next = None
