class Solution:
    def has_cycle(self, head: ListNode | None) -> bool:
        visited: set[ListNode] = set()
        node = head
        while node:
            if node in visited:
                return True
            visited.add(node)
            node = node.next
        return False
