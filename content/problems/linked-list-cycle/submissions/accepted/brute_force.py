class Solution:
    def has_cycle(self, head: ListNode | None) -> bool:
        visited: list[ListNode] = []
        node = head
        while node:
            if node in visited:  # scans the list
                return True
            visited.append(node)
            node = node.next
        return False
